// The page never names its customer: the policy in EcommerceBusiness selects the rows by the caller's claims.

import { connect } from "./kontor-client/index.js";

const element = (selector) => document.querySelector(selector);
const money = new Intl.NumberFormat("en", { style: "currency", currency: "EUR" });
const tell = (text) => (element("#notice").textContent = text);
const action = (textContent, onclick) => Object.assign(document.createElement("button"), { type: "button", textContent, onclick });
const icon = (className, ariaLabel, onclick) => Object.assign(action("", onclick), { className, ariaLabel, title: ariaLabel });

let kontor;
let products = [];
const quantities = new Map();
/** The shop places one order for each id, so an unchanged cart can safely be sent again. */
let cartId;

/** Tokens expire, so each request asks again. With an identity provider, call its library here, which renews them. */
const currentToken = async () => element("#token").value.trim();

function signOut(reason) {
  kontor.close();
  sessionStorage.removeItem("token");
  element("#state").textContent = reason ? `Signed out: ${reason}` : "";
  element("main").hidden = true;
  element("#sign-in").hidden = false;
  showOrders({ items: [] });
  quantities.clear();
  element("output").textContent = "";
  for (const form of document.forms) form.reset();
  tell("");
}

function showConnection(queries) {
  const states = queries.map((query) => query.current());
  const refused = states.find(({ status }) => status === "failed");
  if (refused) signOut(refused.error.detail);
  else element("#state").textContent = states.every(({ status }) => status === "live") ? "Live" : "Connecting …";
}

/** Keeps the elements that are still wanted, because a button that is replaced in the middle of a click loses that click. */
function update(shown, wanted) {
  const children = [...wanted.childNodes];
  children.forEach((next, i) => {
    const old = shown.childNodes[i];
    // A row is known by its first cell, so that a click never reaches the button of another order.
    const isSame = old?.cloneNode().isEqualNode(next.cloneNode()) && (!next.matches?.("tr, button") || old.firstChild?.textContent === next.firstChild?.textContent);
    if (isSame) update(Object.assign(old, { onclick: next.onclick }), next);
    else if (old) old.replaceWith(next);
    else shown.append(next);
  });
  while (shown.childNodes.length > children.length) shown.lastChild.remove();
}

function fill(selector, rows, empty) {
  const body = document.createElement("tbody");
  const heads = element(selector).parentElement.tHead.rows[0].cells;
  for (const values of rows) {
    const row = body.insertRow();
    values.forEach((value, i) => Object.assign(row.insertCell(), { className: heads[i].className }).append(...[value].flat()));
  }
  if (!rows.length) Object.assign(body.insertRow().insertCell(), { textContent: empty, colSpan: heads.length });
  update(element(selector), body);
}

function status(order) {
  if (order.status !== "pending") return Object.assign(document.createElement("span"), { textContent: order.status, title: order.reason ?? "" });
  const cancel = action("Cancel", () => send("Order.cancel", { id: order.id }));
  return order.paymentUrl ? ["pending", action("Pay", () => location.assign(order.paymentUrl)), cancel] : ["payment under way", cancel];
}

function showOrders({ items }) {
  const goods = ({ state, expanded }) => state.items.map((item, i) => `${item.quantity} × ${expanded["items.product"][i]?.state.name ?? item.product}`);
  const line = (order) => [order.id, goods(order).join(", "), status(order.state), money.format(order.state.total)];
  fill("#orders", items.map(line), "You have no orders yet.");
}

function showStock({ items }) {
  products = items.map(({ state }) => state);
  const left = (product) => (product.inventory ? [product.inventory, icon("more", `Add ${product.name}`, () => add(product, 1))] : "sold out");
  fill("#stock", products.map((product) => [product.name, money.format(product.price), left(product)]), "The catalogue is empty.");
  showCart();
}

const lines = () => products.map((product) => ({ ...product, quantity: quantities.get(product.id) })).filter((line) => line.quantity > 0);
const total = () => Number(lines().reduce((sum, line) => sum + Number(line.price) * line.quantity, 0).toFixed(6));

function add(product, units) {
  quantities.set(product.id, Math.min(Number(product.inventory), (quantities.get(product.id) ?? 0) + units));
  cartId = crypto.randomUUID();
  showCart();
}

function showCart() {
  const fewer = (line) => icon("fewer", `Remove one ${line.name}`, () => add(line, -1));
  fill("#cart", lines().map((line) => [line.name, [line.quantity, fewer(line)], money.format(Number(line.price) * line.quantity)]), "");
  element("#total").textContent = money.format(total());
  element("#checkout").hidden = !lines().length;
}

/** Returns the answer to a command, or else tells the customer why there is none. */
async function send(verb, payload) {
  tell("");
  try {
    return await kontor.ask(verb, payload);
  } catch (error) {
    if (error.mayHaveTakenEffect) tell("The shop has not answered yet. Please look at your orders before you try again.");
    // Only the refusals of the shop's rules are written for customers.
    else if (error.code === "KON-2500") tell(`Sorry, ${error.detail}.`);
    else tell(error.status === 403 ? "Your account may not do that. To order, it needs a verified mail address." : "Sorry, that did not work. Please try again.");
  }
}

element("#checkout").onsubmit = async (event) => {
  event.preventDefault();
  event.submitter.disabled = true;
  const order = await send("Order.place", {
    cart: cartId,
    quantities: Object.fromEntries(lines().map((line) => [line.id, line.quantity])),
    expectedTotal: total(),
    shippingAddress: Object.fromEntries([...new FormData(event.target)].filter(([, value]) => value)),
  });
  event.submitter.disabled = false;
  if (!order) return;
  quantities.clear();
  showCart();
  if (order.paymentUrl) location.assign(order.paymentUrl);
  else scrollTo(0, 0);
};

element("#support").onsubmit = async (event) => {
  event.preventDefault();
  element("output").textContent = "…";
  element("output").textContent = (await send("Support.ask", { text: element("#question").value }))?.text ?? "";
};

element("#sign-in").onsubmit = async (event) => {
  event.preventDefault();
  element("#sign-in").hidden = true;
  element("main").hidden = false;
  sessionStorage.setItem("token", await currentToken());
  kontor = connect({ url: element("meta[name=kontor]").content, token: currentToken });
  const orders = kontor.live.Order.list({ sort: "-createdAt", limit: 20, expand: ["items.product"] });
  const stock = kontor.live.Product.list({ sort: "name", limit: 50 });
  orders.subscribe(({ data }) => data && showOrders(data));
  stock.subscribe(({ data }) => data && showStock(data));
  for (const query of [orders, stock]) query.subscribe(() => showConnection([orders, stock]));
};

element("#sign-out").onclick = () => signOut();

// The customer stays signed in on the way to the payment page and back, until the tab is closed.
element("#token").value = sessionStorage.getItem("token");
if (element("#token").value) element("#sign-in").requestSubmit();
