// Draws a chart so that its title, legend and axes stand below each other at any width.
// ECharts gives them fixed places, where a long title is cut off or runs into the legend.

const margin = 10; // pixels
const smallestAxis = 60; // pixels
const besideAxes = 90; // pixels that the Y axis and the margins usually take
const uprightName = 130; // pixels
const mostNames = 12; // on an axis; more are usually a sequence, such as dates
const sliderHeight = 50; // pixels, with its handle and margin
/** The width in pixels below which a chart is on a phone. */
export const narrow = 480;

/** @param {unknown} value */
const rounded = (value) =>
  typeof value === "number" && !Number.isInteger(value)
    ? String(Number(Math.abs(value) < 1000 ? value.toPrecision(4) : value.toFixed(1)))
    : String(value ?? "-");

/** Breaks items into rows. @type {(items: string[], widthOf: (item: string) => number, gap: number, room: number) => string[][]} */
const inRows = (items, widthOf, gap, room) => {
  /** @type {string[][]} */
  const rows = [];
  let x = Infinity;
  for (const item of items) {
    if (x + widthOf(item) > room) {
      rows.push([]);
      x = 0;
    }
    rows[rows.length - 1].push(item);
    x += widthOf(item) + gap;
  }
  return rows;
};

/** Returns the height that a zoom slider takes below the axes. @type {(option: any) => number} */
const footerOf = (option) => ([option.dataZoom ?? []].flat().some(({ type }) => type !== "inside") ? sliderHeight : 0);

/** ECharts takes the height of a line from a Chinese letter, which a machine may lack. @type {(style: any) => any} */
const withLineHeight = (style) => ({ lineHeight: 1.2 * (style?.fontSize ?? 12), ...style });

/**
 * Moves a pie below the legend, and wraps the labels that ECharts would cut. On a phone, it leaves them more room.
 * @type {(pie: any, top: number, width: number) => object}
 */
const arrangePie = (pie, top, width) => ({
  top: pie.center ? 0 : top,
  radius: width < narrow ? "30%" : "75%",
  labelLine: width < narrow ? { length: 8, length2: 2 } : { length: 15, length2: 15 },
  ...pie,
  label: { overflow: "break", bleedMargin: 0, ...withLineHeight(pie.label) },
});

/** Breaks a text between its words. @type {(text: string, widthOf: (text: string) => number, room: number) => string[]} */
const inLines = (text, widthOf, room) =>
  text.split("\n").flatMap((line) => inRows(line.split(" "), widthOf, widthOf(" "), room).map((row) => row.join(" ")));

/**
 * Shows all of the few names on an axis, which ECharts would thin out as if they were numbers.
 * They are wrapped, and stand upright if a word is too wide for its place on the X axis.
 * @type {(axis: any, isX: boolean, width: number, measure: (text: string, style: object) => number) => object}
 */
const arrangeNames = (axis, isX, width, measure) => {
  const names = [axis.data ?? []].flat(),
    style = { fontSize: 12, ...axis.axisLabel },
    isName = (/** @type {unknown} */ name) => typeof name === "string" && /\p{L}/u.test(name),
    isArranged = ["interval", "rotate", "formatter", "width"].some((key) => style[key]);
  if (isArranged || names.length === 0 || names.length > mostNames || !names.every(isName)) return axis;
  const widthOf = (/** @type {string} */ text) => measure(text, style),
    place = (width - besideAxes) / names.length - 4,
    isUpright = isX && names.flatMap((name) => name.split(/\s/)).some((word) => widthOf(word) > place),
    room = isUpright ? uprightName : isX ? place : width / 3,
    formatter = (/** @type {string} */ name) => inLines(name, widthOf, room).join("\n");
  return { ...axis, axisLabel: { ...withLineHeight(style), interval: 0, rotate: isUpright ? 90 : 0, formatter } };
};

/** Returns the names that a series has in the legend. @type {(series: any) => string[]} */
const entriesOf = (series) =>
  (["pie", "funnel"].includes(series.type) ? [series.data ?? []].flat() : [series]).flatMap((part) => part?.name || []);

/**
 * Returns the legend with its layout, and the height that it takes. It scrolls in one row
 * if the author asks for that, or has chosen no type and it would be higher than the limit.
 * @type {(legend: any, series: any[], room: number, limit: number, measure: (text: string, style: object) => number) => [object, number]}
 */
const arrangeLegend = (legend, series, room, limit, measure) => {
  const known = series.flatMap(entriesOf),
    listed = legend.data ? [legend.data].flat().map((entry) => String(entry?.name ?? entry)) : known,
    names = legend.show === false ? [] : [...new Set(listed)].filter((name) => known.includes(name)),
    width = typeof legend.width === "number" ? legend.width : room,
    icon = legend.itemWidth + 8,
    widthOf = (/** @type {string} */ text) => measure(text, legend.textStyle),
    linesOf = (/** @type {string} */ name) => inLines(name, widthOf, width - icon),
    breaks = names.flatMap(linesOf).length - names.length,
    rows = breaks > 0 ? names.length : inRows(names, (name) => icon + widthOf(name), legend.itemGap, width).length,
    textStyle = withLineHeight(legend.textStyle),
    height = rows * legend.itemGap + (rows + breaks) * textStyle.lineHeight,
    common = { padding: 0, width, ...legend, textStyle };
  if (rows > 1 && (legend.type ? legend.type === "scroll" : height > limit))
    return [{ ...common, type: "scroll", orient: "horizontal" }, legend.itemGap + textStyle.lineHeight];
  const formatter = (/** @type {string} */ name) => linesOf(name).join("\n"),
    orient = breaks > 0 ? "vertical" : "horizontal"; // in rows, entries of different heights touch
  return [{ type: "plain", formatter, orient, ...common }, height];
};

/** Returns the option with the places of its parts. @type {(echarts: any, option: any, width: number, height: number) => object} */
const arrange = (echarts, option, width, height) => {
  const { title, legend, series, textStyle, tooltip } = option,
    room = Math.max(width - 2 * margin, 100);
  /** @type {(text: string, style: object) => number} */
  const measure = (text, style) => {
    const { fontWeight = "normal", fontSize, fontFamily } = { ...textStyle, ...style };
    return echarts.format.getTextRect(text, `${fontWeight} ${fontSize}px ${fontFamily}`).width;
  };
  let top = margin;
  /** Wraps a text, and moves top below it. @type {(text: string | undefined, style: any) => [string, object]} */
  const stack = (text, style) => {
    if (!text) return ["", style];
    const lines = inLines(text, (word) => measure(word, style), room),
      lineHeight = style.lineHeight ?? 1.25 * style.fontSize;
    top += lines.length * lineHeight + 7;
    return [lines.join("\n"), { ...style, lineHeight }];
  };
  const fontSize = width < narrow ? 13 : 16,
    [text, heading] = stack(title.text, { fontWeight: "bold", fontSize, ...title.textStyle }),
    [subtext, subtextStyle] = stack(title.subtext, title.subtextStyle);
  const all = [series ?? []].flat(),
    [arranged, legendHeight] = arrangeLegend(legend, all, room, height / 2, measure);
  const axes = ["xAxis", "yAxis"]
    .filter((key) => option[key])
    .map((key) => [key, [option[key]].flat().map((axis) => arrangeNames(axis, key === "xAxis", width, measure))]);
  const texts = { text, subtext, textStyle: heading, subtextStyle },
    below = top + legendHeight;
  return {
    ...option,
    ...Object.fromEntries(axes),
    series: all.map((one) => (one.type === "pie" ? arrangePie(one, below, width) : one)),
    title: { padding: 0, itemGap: 4, ...title, ...texts, left: margin, top: margin },
    legend: { ...arranged, left: margin, top },
    grid: { left: 62, right: 20, bottom: 48 + footerOf(option), top: below + 8 },
    tooltip: { valueFormatter: rounded, ...tooltip },
  };
};

/** Returns the type of the component that has drawn an element. @type {(element: any) => string | undefined} */
const ownerOf = (element) =>
  element && (element.__ecComponentInfo?.mainType ?? ownerOf(element.parent ?? element.__hostTarget));

/**
 * Returns by how many pixels the labels and marked points of a chart reach beyond each edge.
 * The upper edge is below the title and the legend, if these are above the axes.
 * @type {(instance: any, footer: number) => Record<string, number>}
 */
const overflowOf = (instance, footer) => {
  const axes = instance.getModel().getComponent("grid")?.coordinateSystem?.getRect(),
    over = { left: 0, right: 0, top: 0, bottom: 0 },
    boxes = [];
  if (!axes) return over;
  let ceiling = 0;
  for (const element of instance.getZr().storage.getDisplayList(true)) {
    const owner = ownerOf(element);
    if (element.invisible || owner === "dataZoom" || (element.type !== "tspan" && owner !== "markPoint")) continue;
    const box = element.getBoundingRect().clone();
    box.applyTransform(element.transform);
    if (box.width > instance.getWidth() || box.height > instance.getHeight()) continue; // no margin would help
    if (owner !== "title" && owner !== "legend") boxes.push(box);
    else if (box.y + box.height <= axes.y) ceiling = Math.max(ceiling, box.y + box.height);
  }
  for (const { x, y, width, height } of boxes) {
    over.left = Math.max(over.left, -x);
    over.right = Math.max(over.right, x + width - instance.getWidth());
    over.top = Math.max(over.top, ceiling - y);
    over.bottom = Math.max(over.bottom, y + height + footer - instance.getHeight());
  }
  return over;
};

/**
 * Shrinks the axes of a drawn chart until no label is cut off. ECharts itself makes room
 * only for the labels of the axes, and not for those of series and marks.
 * @param {any} instance
 * @param {number} footer the height at the lower edge that labels must leave free
 */
export const makeRoom = (instance, footer = 0) => {
  if (instance.getModel().getComponent("grid", 1)) return; // the author has arranged several
  // A label inside the axes moves less than their edge does, so this takes a few rounds.
  for (let round = 0; round < 6; round++) {
    const over = overflowOf(instance, footer);
    if (!Object.values(over).some((pixels) => pixels > 0.5)) return;
    const { x, y, width, height } = instance.getModel().getComponent("grid").coordinateSystem.getRect(),
      more = (/** @type {string} */ side) => (over[side] > 0.5 ? over[side] + margin / 2 : 0);
    if (width - more("left") - more("right") < smallestAxis || height - more("top") - more("bottom") < smallestAxis)
      return;
    const grid = {
      left: x + more("left"),
      right: instance.getWidth() - x - width + more("right"),
      top: y + more("top"),
      bottom: instance.getHeight() - y - height + more("bottom"),
      containLabel: false,
    };
    instance.setOption({ grid });
  }
};

/**
 * Gives an instance its option, which is arranged for the present size if fit is set.
 * @type {(echarts: any, instance: any, option: any, fit?: boolean) => void}
 */
export const drawOnce = (echarts, instance, option, fit) => {
  if (!fit) return instance.setOption(option);
  instance.setOption(arrange(echarts, option, instance.getWidth(), instance.getHeight()));
  if (option.xAxis) makeRoom(instance, footerOf(option));
};

/**
 * Gives an instance its option, and keeps it as wide as its element.
 * @type {(echarts: any, instance: any, option: any, fit?: boolean) => void}
 */
export const drawFitted = (echarts, instance, option, fit) => {
  const place = instance.getDom();
  drawOnce(echarts, instance, option, fit);
  const observer = new ResizeObserver(() => {
    if (instance.isDisposed()) return observer.disconnect();
    if (place.clientWidth === instance.getWidth()) return; // resizing would cut the opening animation short
    instance.resize();
    if (fit) drawOnce(echarts, instance, option, fit);
  });
  observer.observe(place);
};
