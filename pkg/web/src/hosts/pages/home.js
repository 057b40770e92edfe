// The script of the root page: it plays a recorded run.

import { showCluster } from "../../components/cluster/viewer.js";
import { download } from "./download.js";

const place = /** @type {HTMLElement} */ (document.getElementById("cluster"));
download(place.dataset.recording ?? "")
  .then((response) => response.json())
  .then(
    (recording) => showCluster(place, { data: { recording } }),
    () => {},
  ); // without the recording, the still picture stays
