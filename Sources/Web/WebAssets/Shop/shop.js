// The example shop: shows features to the signed-in customer, and reports their usage.

import { createClient } from "../sdk/bandera.js";
import { append, customers, features, find, findAll, fold, isSpanish, products, say, settings } from "./shop-data.js";
import { showProblem, startSwitcher } from "./shop-switcher.js";

const money = new Intl.NumberFormat(say("en-US", "es-MX"), { style: "currency", currency: "USD" });
const query = /** @type {HTMLInputElement} */ (find("#search"));
const flags = settings.token ? createClient({ ...settings, context: customers[0].context }) : undefined;
/** @type {typeof products} */
let cart = [];

/** @param {string} key */
const has = (key) => flags?.value(key, null) === features[key];

/** Counts the event for customers with and without each feature, so that the metrics can compare them.
 * @param {import("../sdk/bandera.js").UsageEvent} event @param {number} [amount] */
function trackAll(event, amount) {
  for (const key in features) flags?.track(event, key, amount);
}

/** @param {string[]} changed */
function showFeatures(changed) {
  for (const key of Object.keys(features).filter((key) => changed.includes(key))) {
    find(`[data-feature=${key}]`).hidden = !has(key);
    flags?.track("view", key);
  }
  if (changed.includes("new_search")) showProducts();
}

function showProducts() {
  const byTaste = has("new_search");
  const matches = products.map(({ name, taste }) => fold(byTaste ? `${name} ${taste}` : name).includes(fold(query.value.trim())));
  findAll("#products li").forEach((item, index) => (item.hidden = !matches[index]));
  find("[for=search]").textContent = byTaste
    ? say("Search by name or taste", "Busca por nombre o sabor")
    : say("Search by name", "Busca por nombre");
  find("#nothing").textContent = matches.includes(true) ? "" : say("No coffee matches.", "Ningún café coincide.");
}

function search() {
  const start = performance.now();
  showProducts();
  flags?.track("latency", "new_search", performance.now() - start);
}

/** @param {string} text */
function notify(text) {
  find("#notice").textContent = text;
  find("#rating").hidden = true;
}

/** @param {typeof products} items */
function setCart(items) {
  cart = items;
  find("#total").textContent = `${cart.length} kg · ${money.format(cart.reduce((sum, item) => sum + item.price, 0))}`;
  notify("");
}

function order() {
  if (!cart.length) return notify(say("Add a coffee first.", "Primero agrega un café."));
  trackAll("conversion");
  setCart([]);
  notify(say("Thank you! This example charges nothing.", "¡Gracias! Este ejemplo no cobra nada."));
  find("#rating").hidden = false;
}

/** @param {typeof customers[0]} customer */
function signIn({ name, context }) {
  flags?.identify(context);
  find("#account b").textContent = name;
  find("#account small").textContent = [context.company, context.plan, context.role, context.region].join(" · ");
  setCart([]);
}

document.documentElement.lang = say("en", "es");
if (isSpanish) for (const element of findAll("[data-es]")) element.textContent = element.dataset.es ?? "";
Object.assign(find("#language"), { lang: say("es", "en"), href: `?lang=${say("es", "en")}${location.hash}` });
addEventListener("hashchange", () => location.reload());

for (const product of products) {
  const { name, taste, price } = product;
  const texts = { b: name, h3: name, p: taste, span: `${money.format(price)}/kg`, button: say("Add", "Agregar") };
  const button = find("button", append("#product", "#products", texts));
  button.setAttribute("aria-label", `${texts.button} ${name}`);
  button.onclick = () => {
    if (query.value) flags?.track("click", "new_search");
    setCart([...cart, product]);
  };
}
for (const button of findAll(".tastes button")) {
  button.onclick = () => {
    query.value = query.value === button.innerText ? "" : button.innerText;
    search();
  };
}
for (const button of findAll("#rating button")) {
  button.onclick = () => {
    trackAll("feedback", Number(button.textContent));
    notify(say("Thanks for your rating.", "Gracias por tu calificación."));
    find("#order").focus();
  };
}
query.oninput = search;
find("#order").onclick = order;
find("#restock").onclick = () => {
  flags?.track("click", "crm_advanced_features");
  setCart([...cart, ...products.slice(0, 3)]);
};
find("#invite").onclick = () => {
  flags?.track("click", "bulk_mail");
  notify(say("This example sends no email.", "Este ejemplo no envía correos."));
};

signIn(customers[0]);
if (flags) {
  flags.subscribe((_, changed) => showFeatures(changed));
  showFeatures(Object.keys(features));
  startSwitcher(flags, signIn);
} else {
  showProblem(say("This link has no token. Open the link that cluster/up prints.",
    "Este enlace no tiene token. Abre el enlace que imprime cluster/up."));
}
