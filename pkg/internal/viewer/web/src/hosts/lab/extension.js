// Everything that Faultline adds to JupyterLab. remoteEntry.js loads this module.

import { PageConfig } from "@jupyterlab/coreutils";
import { isOurServer, serverCourse } from "./course.js";
import { diskPlugin } from "./disk.js";
import { exercisesPlugin } from "./exercises.js";
import { formatPlugin } from "./format.js";
import { homePlugin } from "./home.js";
import { livePlugin } from "./live.js";
import { menusPlugin } from "./menus.js";
import { shareBets } from "./progress.js";
import { quizPlugin } from "./quiz.js";
import { setupPlugin } from "./setup.js";

export { renderers } from "./renderers.js";

/** Returns the plugins. The web version has no server, so it names a module that brings a kernel and a course. */
export const plugins = async () => {
  const address = PageConfig.getOption("faultlineSiteUrl");
  /** @type {typeof import("../site/plugin.js") | undefined} */
  const site = address ? await import(address) : undefined;
  if (site) shareBets(site.betsOf);
  const courseOf = site?.siteCourse ?? serverCourse;
  const isOurLab = Boolean(site) || isOurServer();
  return [
    exercisesPlugin(courseOf, !site),
    formatPlugin,
    livePlugin,
    menusPlugin(isOurLab),
    quizPlugin,
    ...(site ? [await site.sitePlugin()] : [setupPlugin, diskPlugin]),
    homePlugin(courseOf, isOurServer(), isOurLab),
  ];
};
