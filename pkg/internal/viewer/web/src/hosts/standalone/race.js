// The script of a saved race (save.js). Without a cell, the scene plays its recording.

import { showScene } from "../../components/scene/scene.js";

const place = document.getElementById("race");
if (place) showScene(place, JSON.parse(document.getElementById("data")?.textContent ?? ""), undefined);
