import js from "@eslint/js";
import globals from "globals";

const createsElements = ["createElement", "createElementNS"].map((property) => ({
  object: "document",
  property,
  message: "Use html or svg from dom.js.",
}));

export default [
  { ignores: ["picture.js", "cluster/"] }, // generated
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, Go: "readonly", acquireVsCodeApi: "readonly" } },
    rules: { "no-restricted-properties": ["error", ...createsElements] },
  },
  { files: ["src/dom.js"], rules: { "no-restricted-properties": "off" } },
  {
    files: ["src/*.js", "src/components/**", "src/wasm/**"],
    rules: {
      "no-restricted-imports": [
        "error",
        { patterns: [{ regex: "^@|/hosts/", message: "A component reaches its host only through host.d.ts." }] },
      ],
    },
  },
];
