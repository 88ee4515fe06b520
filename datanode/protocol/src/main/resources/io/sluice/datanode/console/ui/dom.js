/** @file Creates and updates elements. Strings always become text nodes, never markup. */

/**
 * @typedef {Node | string | number | false | null | undefined} Leaf
 * @typedef {Leaf | Leaf[] | (Leaf | Leaf[])[]} Content Nodes and text. False, null and undefined are omitted.
 * @typedef {Record<string, string | number | boolean | null | undefined | ((event: any) => unknown)>} Attributes
 */

/** The event handlers that {@link render} carries over to the elements that it keeps. */
const HANDLERS = ["onclick", "onfocus", "onmouseenter"];

/**
 * Creates an element. A function becomes an event handler; false, null and undefined omit the attribute.
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes} [attributes]
 * @param {...Content} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") {
      Reflect.set(element, name, value);
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(name, value === true ? "" : String(value));
    }
  }
  element.append(...toNodes(children));
  return element;
}

/**
 * Makes the children of an element equal to new ones. Existing elements are updated in place, so that a
 * refresh keeps the focus, the selected text and the scroll position. An element with a `data-key` attribute
 * is matched by that key, and any other by its position.
 *
 * The new children serve only as a description. Do not pass elements that hold state, such as charts.
 * @param {Element} parent
 * @param {...Content} children
 */
export function render(parent, ...children) {
  updateChildren(parent, toNodes(children));
}

/** @param {Content[]} children */
function toNodes(children) {
  return children
    .flat(2)
    .filter((child) => child !== false && child !== null && child !== undefined && child !== "")
    .map((child) => (child instanceof Node ? child : document.createTextNode(String(child))));
}

/** @param {Node} node */
function keyOf(node) {
  return node instanceof Element ? node.getAttribute("data-key") : null;
}

/**
 * @param {Node} parent
 * @param {Node[]} wanted
 */
function updateChildren(parent, wanted) {
  const existing = [...parent.childNodes];
  const keyed = new Map(existing.map((node) => [keyOf(node), node]));
  const unkeyed = existing.filter((node) => keyOf(node) === null);
  const next = wanted.map((node) => {
    const key = keyOf(node);
    const old = key === null ? unkeyed.shift() : keyed.get(key);
    keyed.delete(key);
    return old?.nodeName === node.nodeName ? update(old, node) : node;
  });
  const kept = new Set(next);
  existing.filter((node) => !kept.has(node)).forEach((node) => node.remove());
  next.forEach((node, i) => {
    if (parent.childNodes[i] !== node) {
      parent.insertBefore(node, parent.childNodes[i] ?? null);
    }
  });
}

/**
 * @param {Node} old
 * @param {Node} wanted
 */
function update(old, wanted) {
  if (old instanceof Element && wanted instanceof Element) {
    for (const name of old.getAttributeNames().filter((name) => !wanted.hasAttribute(name))) {
      old.removeAttribute(name);
    }
    for (const { name, value } of wanted.attributes) {
      if (old.getAttribute(name) !== value) {
        old.setAttribute(name, value);
      }
    }
    HANDLERS.forEach((name) => Reflect.set(old, name, Reflect.get(wanted, name)));
    updateChildren(old, [...wanted.childNodes]);
  } else if (old.nodeValue !== wanted.nodeValue) {
    old.nodeValue = wanted.nodeValue;
  }
  return old;
}
