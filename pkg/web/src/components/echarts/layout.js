// Draws a chart so that its title, legend and axes stand below each other at any width.
// ECharts gives them fixed places, where a long title is cut off or runs into the legend.

const margin = 10; // pixels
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

/** Returns the option with the places of its parts. @type {(echarts: any, option: any, width: number) => object} */
const arrange = (echarts, option, width) => {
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
    const widthOf = (/** @type {string} */ word) => measure(word, style),
      lines = text.split("\n").flatMap((line) => inRows(line.split(" "), widthOf, widthOf(" "), room)),
      lineHeight = style.lineHeight ?? 1.25 * style.fontSize;
    top += lines.length * lineHeight + 7;
    return [lines.map((words) => words.join(" ")).join("\n"), { ...style, lineHeight }];
  };
  const fontSize = width < narrow ? 13 : 16,
    [text, heading] = stack(title.text, { fontWeight: "bold", fontSize, ...title.textStyle }),
    [subtext, subtextStyle] = stack(title.subtext, title.subtextStyle);
  const names = legend.show === false ? [] : [series ?? []].flat().flatMap(({ name }) => name || []),
    entryWidth = (/** @type {string} */ name) => legend.itemWidth + 8 + measure(name, legend.textStyle),
    rows = inRows([...new Set(names)], entryWidth, legend.itemGap, room).length;
  const texts = { text, subtext, textStyle: heading, subtextStyle };
  return {
    ...option,
    title: { padding: 0, itemGap: 4, ...title, ...texts, left: margin, top: margin },
    legend: { padding: 0, width: room, ...legend, left: margin, top },
    grid: { left: 62, right: 20, bottom: 48, top: top + rows * (legend.textStyle.fontSize + legend.itemGap) + 8 },
    tooltip: { valueFormatter: rounded, ...tooltip },
  };
};

/**
 * Gives an instance its option, and keeps it as wide as its element.
 * @type {(echarts: any, instance: any, option: any, fit?: boolean) => void}
 */
export const drawFitted = (echarts, instance, option, fit) => {
  const place = instance.getDom();
  instance.setOption(fit ? arrange(echarts, option, place.clientWidth) : option);
  const observer = new ResizeObserver(() => {
    if (instance.isDisposed()) return observer.disconnect();
    if (place.clientWidth === instance.getWidth()) return; // resizing would cut the opening animation short
    instance.resize();
    if (fit) instance.setOption(arrange(echarts, option, place.clientWidth));
  });
  observer.observe(place);
};
