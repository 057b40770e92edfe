// The script of a page that shows pictures and needs no other file (web.Page).

import { showPicture } from "../../components/picture/picture.js";

Object.assign(globalThis, { showPicture });
