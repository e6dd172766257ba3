// <feature-gate>: shows its children while a flag is on (Apache-2.0).

import { resolve } from "./bandera.js";

/** @typedef {import("./bandera.js").Client} Client */

/** The name of the slot to show.
 * @param {Client} client @param {Element} gate */
function slotOf(client, gate) {
  if (client.status === "loading") return "loading";
  const { value, variant } = resolve(client.state, gate.getAttribute("feature") ?? "", null);
  const wanted = gate.getAttribute("variant");
  return (wanted === null ? value === true : variant === wanted) ? "" : "fallback";
}

/**
 * Copies the templates of a slot into the gate, where the page's styles apply, and removes other copies.
 * @param {Element} gate @param {string} slot @param {Map<HTMLTemplateElement, Element>} copies
 */
function copyTemplates(gate, slot, copies) {
  for (const [template, copy] of copies) {
    if (template.slot !== slot || template.parentNode !== gate || copy.parentNode !== gate) copies.delete(template);
  }
  const kept = new Set(copies.values());
  for (const child of [...gate.children]) {
    // The attribute also identifies copies in a gate that was cloned.
    if (child.hasAttribute("data-gate-copy") && !kept.has(child)) child.remove();
    if (!(child instanceof HTMLTemplateElement) || child.slot !== slot || copies.has(child)) continue;
    const copy = document.createElement("span");
    copy.slot = slot;
    copy.dataset.gateCopy = "";
    copy.style.display = "contents";
    copy.append(document.importNode(child.content, true));
    copies.set(child, copy);
    child.after(copy);
  }
}

/** @param {Client} client */
export function defineFeatureGate(client, name = "feature-gate") {
  // Hot reloading runs a module again, but an element is defined once per page.
  if (globalThis.customElements?.get(name)) {
    console.warn(`Bandera: <${name}> is already defined, and keeps its first client`);
    return;
  }
  globalThis.customElements?.define(name, class extends HTMLElement {
    static get observedAttributes() {
      return ["feature", "variant"];
    }

    constructor() {
      super();
      this.outlet = this.attachShadow({ mode: "open" }).appendChild(document.createElement("slot"));
      this.copies = new Map();
      new MutationObserver(() => this.render()).observe(this, { childList: true });
    }

    connectedCallback() {
      this.unsubscribe?.();
      this.unsubscribe = client.subscribe(() => this.render());
      this.render();
    }

    disconnectedCallback() {
      this.unsubscribe?.();
    }

    attributeChangedCallback() {
      this.render();
    }

    render() {
      if (!this.isConnected) return;
      this.outlet.name = slotOf(client, this);
      copyTemplates(this, this.outlet.name, this.copies);
      const flag = client.state.flags.get(this.getAttribute("feature") ?? "");
      if (flag && flag !== this.counted) {
        client.value(flag.key, null);
        client.track("view", flag.key);
      }
      /** @type {unknown} */
      this.counted = flag;
    }
  });
}
