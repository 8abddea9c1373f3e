// Journeys in the view of one zone: import, editing, history and DNSSEC.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { api, click, commit, confirm, dns, look, page, replace, see, showTab, type, visit, ZONE } from "./harness.js";

const row = (text) => page.locator(".records tbody tr", { hasText: text });

/** Opens the form for a new record, and fills in the fields that have the given labels. */
async function add(name, kind, fields) {
  await formClosed();
  await click("Add record");
  await type(/^Name \(/, name);
  await page.getByLabel(/^Type/).selectOption(kind);
  for (const [label, value] of Object.entries(fields)) await type(label, value);
  await page.keyboard.press("Enter");
}

async function paste(text) {
  await formClosed();
  await click("Add record");
  await type(/paste a record/, text);
}

const formClosed = () => page.locator("form.editor").waitFor({ state: "detached" });

test("a zone file is imported and exported", async () => {
  await click("Import zone");
  await type(/^Name/, " Example.ORG ");
  await type("Or paste its contents", `${ZONE}bad A 1.2.3\n`);
  await confirm("Continue");
  await see("line 12");
  await page.getByLabel("Zone file").setInputFiles({
    name: "example.org.zone",
    mimeType: "text/plain",
    buffer: Buffer.from(`\ufeff${ZONE.replaceAll("\n", "\r\n")}`),
  });
  await confirm("Continue");
  await see("10 records added");
  await look("import");
  await confirm("Commit");
  await see("serial 2026122001");
  const [download] = await Promise.all([page.waitForEvent("download"), click("Export")]);
  assert.match(await readFile(await download.path(), "utf8"), /^www.example.org.\t300\tIN\tA\t192.0.2.80$/m);
});

test("records are edited by keyboard, and no change is served before the commit", async () => {
  await replace("example.org", "_acme-challenge.example.org.", "TXT", '"gfj9XqRg85nM"', {
    comments: [{ content: "for the certificate" }],
  });
  await see("managed by an ACME client", row("gfj9XqRg85nM"));
  await page.keyboard.press("n");
  for (const text of ["example.org", "mx", "1h", "10"]) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.type("mail.example.org");
  await look("editor");
  await page.keyboard.press("Enter");
  await see("10 mail.example.org.");
  await page.getByRole("button", { name: "Edit www A " }).first().press("Enter");
  await page.keyboard.type("192.0.2.999\n");
  await page.locator("tr.changed .hint.problem").waitFor();
  await look("problem");
  await page.keyboard.type("\n192.0.2.99\n");
  await formClosed();
  await page.locator(".hint.problem").waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Delete old" }).press("Enter");
  await page.evaluate("scrollTo(0, 0)"); // The manual uses this screenshot.
  await look("zone");
  assert.deepEqual(await dns.resolve4("www.example.org"), ["192.0.2.80"]);
  await commit();
  assert.deepEqual(await dns.resolve4("www.example.org"), ["192.0.2.99"]);
  assert.equal((await dns.resolveMx("example.org"))[0].exchange, "mail.example.org");
});

test("undoing a change keeps later changes", async () => {
  await replace("example.org", "later.example.org.", "A", "192.0.2.5");
  await showTab("History");
  await see("later A");
  await click("Undo serial 2026122003");
  await see("2 records added, 2 records removed");
  await look("undo");
  await confirm("Commit");
  await see("undoes 2026122003");
  await showTab("Records");
  assert.deepEqual(await dns.resolve4("www.example.org"), ["192.0.2.80"]);
  assert.deepEqual(await dns.resolve4("later.example.org"), ["192.0.2.5"]);
});

test("a bulk change does not overwrite another user's concurrent change", async () => {
  await click("Change all shown");
  await type("Find in record data", "192.0.2.8");
  await type("Replace with", "192.0.2.9");
  await confirm("Preview the changes");
  await see("2 changed");
  await replace("example.org", "old.example.org.", "A", "192.0.2.44");
  await see("The record was changed concurrently");
  await look("conflict");
  await click("Revert old");
  await click("Edit @ SOA");
  await type("Contact", "kim@example.org");
  await type(/^Serial/, "1");
  await type("Negative TTL", "60");
  await commit();
  assert.deepEqual(await dns.resolve4("a.dev.example.org"), ["192.0.2.9"]);
  assert.deepEqual(await dns.resolve4("old.example.org"), ["192.0.2.44"]);
  const { minttl, hostmaster } = await dns.resolveSoa("example.org");
  assert.deepEqual([minttl, hostmaster], [60, "kim.example.org"]);
});

test("typed input is converted as by swarmctl, with the same warnings", async () => {
  async function retype(label, text) {
    await type(label, text);
    await page.keyboard.press("Enter");
  }
  await add("stra\u00dfe", "CNAME", { Target: "https://cdn.example.net/shop" });
  await see("use the xn-- form");
  await retype(/^Name/, "b\u00fccher");
  await see("is a URL");
  await retype("Target", "192.0.2.1");
  await see("is an IP address");
  await retype("Target", "cdn.example.net");
  await see("Use cdn.example.net.example.org.");
  await add("@", "TXT", { Text: "v=spf1 a -all" });
  await see("more than one SPF record");
  await page.getByRole("button", { name: "Revert @ TXT" }).press("Enter");
  // The commit must wait for the conversion of the row that is still being edited.
  await paste('k1._domainkey\tIN\tTXT\t( "v=DKIM1; k=rsa; "\n\t  "p=MIIB" )  ; ----- DKIM key k1');
  await commit();
  assert.deepEqual(await dns.resolveCname("xn--bcher-kva.example.org"), ["cdn.example.net"]);
  assert.deepEqual(await dns.resolveTxt("k1._domainkey.example.org"), [["v=DKIM1; k=rsa; ", "p=MIIB"]]);

  await visit("zones");
  await click("New zone");
  await type(/^Name$/, "203.0.113.0/24");
  await type("Name servers", "ns1.example.net");
  await confirm("Create");
  await page.getByRole("heading", { name: "113.0.203.in-addr.arpa" }).waitFor();
  await add("203.0.113.11", "PTR", { "Host name": "www.example.org" });
  await commit();
  assert.deepEqual(await dns.resolvePtr("11.113.0.203.in-addr.arpa"), ["www.example.org"]);
  await visit("zone?name=example.org");
  await see("xn--bcher-kva");
});

test("each record type has labelled fields, which a pasted record fills in", async () => {
  await add("_sip._tcp", "SRV", { Priority: "10", Weight: "5", Port: "5060", Target: "mail" });
  await add("@", "CAA", { Authority: "letsencrypt.org" });
  await add("@", "NAPTR", {
    Order: "100",
    Preference: "10",
    Flags: "S",
    Service: "SIP+D2T",
    Replacement: "_sip._tcp.example.org",
  });
  await add("@", "HTTPS", { Priority: "1", Target: ".", Parameters: "alpn=h2,h3" });
  await add("office", "Other", { "Other type": "hinfo", Data: "x86 Linux" });
  await add("k2._domainkey", "TXT", { Text: `( "v=DKIM1; "\n "p=${"A".repeat(300)}" )` });
  await paste(`_25._tcp.mail.example.org. 600 IN TLSA 2 0 1 ${"AB".repeat(28)} ABABABAB`);
  await page.getByLabel("Usage").locator("option:checked", { hasText: "2 (DANE-TA)" }).waitFor({ state: "attached" });
  await look("form");
  await commit();
  const [{ priority, weight, port, name }] = await dns.resolveSrv("_sip._tcp.example.org");
  assert.deepEqual([priority, weight, port, name], [10, 5, 5060, "mail.example.org"]);
  assert.equal((await dns.resolveCaa("example.org"))[0].issue, "letsencrypt.org");
  assert.equal((await dns.resolveNaptr("example.org"))[0].service, "SIP+D2T");
  assert.equal((await dns.resolveTxt("k2._domainkey.example.org"))[0].join(""), `v=DKIM1; p=${"A".repeat(300)}`);
  for (const text of ['1 . alpn="h2,h3"', '"x86" "Linux"', `2 0 1 ${"ab".repeat(32)}`]) await see(text);
  assert.doesNotMatch(await row("k2._domainkey").textContent(), /A{100}/);
  await row("k2._domainkey").getByRole("button", { name: "Show all" }).press("Enter");
  assert.match(await row("k2._domainkey").textContent(), /A{100}/);
});

test("each comment stays with its record", async () => {
  const [main, spare] = [
    { content: "main", account: "kim", modified_at: 1 },
    { content: "spare", account: "lee", modified_at: 2 },
  ];
  const records = [{ content: "20 spare.example.net.", disabled: true }, { content: "5 main.example.net." }];
  await replace("example.org", "shop.example.org.", "MX", "", { records, comments: [spare, main] });
  await page.reload();
  await click("Edit shop MX 5 ");
  assert.equal(await page.getByLabel("Comment").inputValue(), "main");
  await type("Priority", "1");
  await type("Comment", "first");
  await page.keyboard.press("Enter");
  await formClosed();
  await add("shop", "MX", { Priority: "10", "Mail server": "new.example.net." });
  await commit();
  const { rrsets } = await api("GET", "zones/example.org.?rrset_name=shop.example.org.");
  assert.deepEqual(
    rrsets[0].records.map(({ content }, i) => `${content} ${rrsets[0].comments[i].content}`),
    ["1 main.example.net. first", "10 new.example.net. ", "20 spare.example.net. spare"],
  );
  assert.deepEqual(rrsets[0].comments[2], spare);
});

test("a merged file replaces only its own RRsets", async () => {
  await click("Import");
  await type("Or paste its contents", "later A 192.0.2.6\nother.test. A 192.0.2.7");
  await confirm("Preview the changes");
  await see("line 2: other.test. is outside the zone");
  await look("merge");
  await type("Or paste its contents", `${ZONE.split("\n")[1]}\nlater A 192.0.2.6\nlater A 192.0.2.7`);
  await confirm("Preview the changes");
  await see("2 records added, 1 record removed");
  await see("the SOA record is skipped");
  await confirm("Commit");
  await row("192.0.2.7").waitFor();
  assert.deepEqual((await dns.resolve4("later.example.org")).sort(), ["192.0.2.6", "192.0.2.7"]);
  assert.deepEqual(await dns.resolve4("www.example.org"), ["192.0.2.80"]);
});

test("sorting and filtering cover the whole zone, not one page", async () => {
  const text = `${ZONE}$GENERATE 1-250 a$ A 10.0.0.$\n$GENERATE 1-250 b$ TXT text\nxn--zrich-kva 1d A 203.0.113.1\n`;
  await api("POST", "changesets", { zones: [{ origin: "xn--mnchen-3ya.test", create: { text } }] });
  await visit("zone?name=xn--mnchen-3ya.test");
  // CSS selectors are used here, because a search by role is slow in a table of 500 rows.
  const press = (label) => page.locator(`button:text-is("${label}")`).click();
  const firstRow = (has) => page.locator(".records tbody tr:first-child", { hasText: has }).waitFor();
  await see("m\u00fcnchen.test");
  await see("Records 1 to 501 of 511");
  await press("Next");
  await see("Records 502 to 511 of 511");
  await page.getByLabel("Filter by type").selectOption("AAAA");
  await firstRow("2001:db8::80");
  await page.getByLabel("Filter by type").selectOption("A");
  await press("Data");
  await page.locator(".records tbody tr:nth-child(2)", { hasText: /10\.0\.0\.2\D/ }).waitFor();
  await press("Data");
  await firstRow("z\u00fcrich");
  await page.locator(".tools input").fill("z\u00fcrich");
  await see("1 matching record");
  await api("DELETE", "zones/xn--mnchen-3ya.test.");
  await visit("zone?name=example.org");
  await see("xn--bcher-kva");
});

test("a zone is signed, and its DS record is copied", async () => {
  const size = page.locator(".facts span").first();
  const unsigned = await size.textContent();
  await showTab("DNSSEC");
  await click(/^Sign$/);
  await confirm("Sign");
  await page.getByText("Show the DS record").click();
  const copied = [];
  for (const label of ["Key tag", "Algorithm", "Digest type", "Digest"]) {
    await page.getByRole("group", { name: label, exact: true }).getByRole("button").click();
    copied.push(await page.evaluate(() => navigator.clipboard.readText()));
  }
  assert.match(copied.join(" "), /^\d+ 13 2 [0-9a-f]{64}$/i);
  assert.equal(await size.textContent(), unsigned);
  await see(/^Key \d+ was created$/, page.locator(".steps .done"));
  await see(/\d{4}, \d\d:\d\d$/, page.locator(".steps .current .date"));
  await page.locator(".dangerous").getByRole("button", { name: "Disable DNSSEC" }).waitFor();
  await look("signed");
});

test("markup and formulas in a zone are shown as text, even after deleting and undeleting it", async () => {
  const [origin, markup] = ["<svg/onload=hit=1>.example.", "=1+1<img src=x onerror=hit=1></td><script>hit=1</script>"];
  const rrset = {
    owner: "<b>",
    type: "TXT",
    records: [`"${markup}"`],
    comments: [{ content: markup, account: markup }],
  };
  // The PowerDNS API rejects these names, but a zone file can contain them.
  const text = "$TTL 1h\n@ SOA <i>.example. hostmaster 1 7200 900 1209600 300\n@ NS <i>.example.\n";
  await api("POST", "changesets", { zones: [{ origin, create: { text } }] });
  await api("PUT", "zones/=3Csvg=2Fonload=3Dhit=3D1=3E.example.", { account: markup });
  await api("POST", "changesets", {
    comment: markup,
    zones: [{ origin, operations: { operations: [{ patch: { rrset, records: "REPLACE", replace_comments: true } }] } }],
  });
  await visit("zones?q=onerror");
  await page.getByRole("link", { name: "<b>." }).click();
  await showTab("History");
  await click("Show serial");
  await see(`TXT: ${markup}`);
  await look("markup");
  assert.equal(await page.locator(":is(main, dialog) :is(img, script, svg, b)").count(), 0);
  await confirm("Close");
  await showTab("Settings");
  await click("Delete zone");
  await confirm("Delete zone");
  await click("Deleted");
  await click("Undelete");
  await see(`"${markup}"`);
  assert.equal(await page.evaluate("typeof hit"), "undefined");
});
