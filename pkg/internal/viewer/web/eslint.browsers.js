// An ESLint rule that reports what the oldest supported browsers lack, according to MDN's data.
// It covers what esbuild cannot rewrite: globals, methods, properties and regular expressions.

import data from "@mdn/browser-compat-data" with { type: "json" };
import oldest from "../frontend/oldest.json" with { type: "json" };

/** Returns the supported browsers that lack a feature of MDN's data. @type {(feature: any) => string[]} */
const lacking = (feature) =>
  Object.entries(oldest)
    .filter(([browser, version]) => {
      const statements = [feature.__compat?.support[browser] ?? []].flat();
      return !statements.some(
        ({ version_added: added, flags, prefix, alternative_name: alias }) =>
          !flags && !prefix && !alias && parseFloat(String(added).replace("≤", "")) <= version,
      );
    })
    .map(([browser, version]) => `${browser} ${version}`);

const owners = { ...data.api, ...data.api.Window, ...data.javascript.builtins };

// The rule knows no types, so it reports a member only if no class at all has a supported one of that name.
/** @type {Map<string, string[]>} */
const members = new Map();
for (const [owner, features] of Object.entries(owners)) {
  const isUsable = lacking(features).length === 0,
    isOfTheLanguage = owner in data.javascript.builtins;
  for (const [name, feature] of Object.entries(features)) {
    if (!feature.__compat?.status?.standard_track) continue;
    const browsers = lacking(feature);
    if (browsers.length === 0) members.set(name, []);
    else if ((isUsable || isOfTheLanguage) && !members.has(name)) members.set(name, browsers);
  }
}

// These are also members of our own objects, or of a library's.
for (const name of "badge bytes command delay dispose disposed grow isVisible move resize share".split(" "))
  members.delete(name);
// The viewer offers full screen only if fullscreenEnabled is true.
for (const name of ["fullscreenEnabled", "fullscreenElement", "requestFullscreen", "exitFullscreen"])
  members.delete(name);

const patterns = data.javascript.regular_expressions;

/** @type {import("eslint").Rule.RuleModule} */
export const supported = {
  create(context) {
    /** @type {(node: any, name: string, browsers?: string[]) => void} */
    const check = (node, name, browsers = []) => {
      if (browsers.length > 0) context.report({ node, message: `${name} is missing in ${browsers.join(", ")}.` });
    };
    /** @type {(node: any, text: string) => void} */
    const checkText = (node, text) => {
      if (/\(\?<[=!]/.test(text)) check(node, "Lookbehind", lacking(patterns.lookbehind_assertion));
      if (/\(\?[ims-]+:/.test(text)) check(node, "A modifier in a pattern", lacking(patterns.modifier));
      if (text.includes("light-dark(")) check(node, "light-dark()", lacking(data.css.types.color["light-dark"]));
      if (text.includes("color-mix(")) check(node, "color-mix()", lacking(data.css.types.color["color-mix"]));
      if (/cq(w|h|i|b|min|max)\b/.test(text))
        check(node, "A container's unit", lacking(data.css.types.length.container_query_length_units));
      if (text.includes(":has(")) check(node, "The selector :has()", lacking(data.css.selectors.has));
    };
    return {
      Program(program) {
        const { variables, through } = context.sourceCode.getScope(program);
        for (const { identifier } of [...through, ...variables.flatMap(({ references }) => references)])
          if (Object.hasOwn(owners, identifier.name))
            check(identifier, identifier.name, lacking(owners[identifier.name]));
      },
      /** @param {any} node */
      "MemberExpression[computed=false][optional=false]"({ object, property, parent }) {
        if (property.type !== "Identifier" || parent.optional) return;
        const owner = Object.hasOwn(owners, object.name) ? owners[object.name] : {},
          exact = owner[`${property.name}_static`] ?? owner[property.name];
        check(property, property.name, exact?.__compat ? lacking(exact) : members.get(property.name));
      },
      /** @param {any} node */
      Literal(node) {
        checkText(node, node.raw);
        if (node.regex?.flags.includes("v")) check(node, "The flag v", lacking(owners.RegExp.unicodeSets));
      },
      TemplateElement: (node) => checkText(node, node.value.raw),
    };
  },
};
