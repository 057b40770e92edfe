import css from "@eslint/css";
import js from "@eslint/js";
import globals from "globals";
import { supported } from "./eslint.browsers.js";

const createsElements = ["createElement", "createElementNS"].map((property) => ({
  object: "document",
  property,
  message: "Use html or svg from dom.js.",
}));

// Styles may use what all browsers had by 2022, and these features.
const newerStyles = {
  allowAtRules: ["container"], // the bundler adds a fallback (pkg/internal/viewer/frontend/fallbacks.go)
  allowFunctions: ["color-mix", "light-dark", "fit-content"], // likewise, except the last, which is old in grids
  allowUnits: ["cqw"], // the bundler adds a fallback
  allowSelectors: [
    ...["has", "nesting"], // the bundler rewrites these
    ...["fullscreen", "marker"], // a page is usable without these
  ],
  allowProperties: [
    ...["box-decoration-break", "container-type", "mask", "user-select"], // the bundler adds a prefix or a fallback
    ...["accent-color", "outline", "overflow-clip-margin", "paint-order", "resize", "text-wrap"], // only details differ
    ...["overscroll-behavior", "scrollbar-width"], // likewise
  ],
  allowPropertyValues: { "font-family": ["ui-monospace"] }, // other fonts follow it
};

export default [
  { ignores: ["browser.js", "picture.js", "picture.css", "cluster/"] }, // generated
  { files: ["**/*.js"], ...js.configs.recommended },
  {
    files: ["**/*.js"],
    languageOptions: { globals: { ...globals.browser, Go: "readonly", acquireVsCodeApi: "readonly" } },
    rules: { "no-restricted-properties": ["error", ...createsElements] },
  },
  { files: ["src/dom.js", "src/browser/check.js"], rules: { "no-restricted-properties": "off" } },
  {
    files: ["src/*.js", "src/components/**/*.js", "src/wasm/*.js"],
    rules: {
      "no-restricted-imports": [
        "error",
        { patterns: [{ regex: "^@|/hosts/", message: "A component reaches its host only through host.d.ts." }] },
      ],
    },
  },
  {
    files: ["src/**/*.js"],
    ignores: ["**/*.test.js", "src/hosts/vscode/**"], // these run in Node, or in VS Code's own Chromium
    plugins: { browsers: { rules: { supported } } },
    rules: { "browsers/supported": "error" },
  },
  {
    files: ["src/**/*.css"],
    language: "css/css",
    languageOptions: { tolerant: true }, // the parser cannot read a nested @container
    plugins: { css },
    rules: { "css/use-baseline": ["error", { available: 2022, ...newerStyles }] },
  },
];
