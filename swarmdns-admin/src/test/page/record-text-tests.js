// Tests of reading pasted records and of splitting record data into fields. They need no browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readPasted } from "../../main/resources/page/record-paste.js";
import { join, split } from "../../main/resources/page/record-types.js";

test("the name, type and TTL of a pasted record are found in the layouts that providers use", () => {
  for (const [text, expected] of [
    ["www.example.org.\t300\tIN\tA\t192.0.2.1", "www.example.org.|A|300|192.0.2.1"],
    ["www in 1h cname host", "www|CNAME|1h|host"],
    ["office IN LOC 52 N 4 E 0m", "office|LOC||52 N 4 E 0m"],
    ["@\t3600\tMX\t1\tsmtp.example.net", "@|MX|3600|1\tsmtp.example.net"],
    ["MX\t@\t10\tmail.example.net", "@|MX||10\tmail.example.net"],
    ["MX\t@\t0 mail.example.net\t1 Hour", "@|MX|1 H|0 mail.example.net"],
    ["@\tTXT\t3600\tv=spf1 a -all", "@|TXT|3600|v=spf1 a -all"],
    ["CNAME\tk._domainkey\tk.example.net\tAuto", "k._domainkey|CNAME||k.example.net"],
    ["Type: MX\nHost: @\nPriority: 10\nValue: mail.example.net\nTTL: 5 minutes", "@|MX|5 m|10 mail.example.net"],
    ["TXT\t_dmarc\tv=DMARC1; p=reject\tDNS only\tAuto", "_dmarc|TXT||v=DMARC1; p=reject"],
    ["A\nwww\n192.0.2.1\nProxied\n5 min\nEdit", "www|A|5 m|192.0.2.1"],
    ["TXT   @   v=spf1 -all   3600", "@|TXT|3600|v=spf1 -all"],
    ["@\tMX\t3600\t10 mail.example.net", "@|MX|3600|10 mail.example.net"],
    ["HTTPS\t@\t1 .\talpn=h2\t300", "@|HTTPS|300|1 .\talpn=h2"],
    ['k IN TXT ( "a"\n\t"b" ) ; key', 'k|TXT||( "a"\n\t"b" ) ; key'],
    ['k IN TXT "a  b"\t"c"', 'k|TXT||"a  b"\t"c"'],
    ["Type: TXT\nPriority: 0\nValue: a=b", "|TXT||a=b"],
    ["Type: SRV\nPriority: 1\nWeight: 2\nPort: 3\nTarget: sip", "|SRV||1 2 3 sip"],
    ["MX\t@\tASPMX.L.GOOGLE.COM\t1\t1 Hour", "@|MX|1 H|1\tASPMX.L.GOOGLE.COM"],
    ["MX\t@\tmx.zoho.com\t10", "@|MX||10\tmx.zoho.com"],
    ["TXT Record\t@\tv=spf1 mx -all\tAutomatic", "@|TXT||v=spf1 mx -all"],
    ['TXT @ "room 12"', '@|TXT||"room 12"'],
    ["v=spf1 a mx -all", "|TXT||v=spf1 a mx -all"],
    ['( "v=DKIM1; "\n "p=MIIB" )', '|TXT||( "v=DKIM1; "\n "p=MIIB" )'],
    ["10 mail.example.net", "|||10 mail.example.net"],
  ]) {
    const { name, type, ttl, data } = readPasted(text);
    assert.equal([name, type, ttl, data].join("|"), expected);
  }
  assert.throws(() => readPasted("@ MX 1 a.example.net\n@ MX 5 b.example.net"), /one record at a time/);
});

test("a row with a column of unknown meaning is refused", () => {
  for (const text of [
    "TXT\t@\tv=spf1 -all\tadded by Kim\t300",
    "TXT\t@\ttoken\tmail (old)",
    "TXT\t@\tv=spf1 -all\t0\t300",
    "MX\t@\tmail.example.net\t10\t300",
    "MX\t@\tmail.example.net\t3600",
    "TXT @ v=spf1 mx -all 3600",
    "TXT _dmarc v=DMARC1; p=reject DNS only Auto",
    "v=spf1 -all\tDNS only",
    "Type\tName\tContent\nTXT\t@\ta=b",
  ])
    assert.throws(() => readPasted(text), /unclear which field/, text);
});

test("record data is split into fields and joined again without loss", () => {
  for (const [type, data, values] of [
    ["CAA", '0 issue "ca.example; account=1"', ["0", "issue", "ca.example; account=1"]],
    ["DS", "1 13 2 AB CD", ["1", "13", "2", "AB CD"]],
    ["HTTPS", "0 host.example.", ["0", "host.example.", ""]],
    ["NAPTR", '1 2 "u" "" "!^(.*)$!a \\\\1!" .', ["1", "2", "u", "", "!^(.*)$!a \\\\1!", "."]],
    ["SSHFP", "4 2 AB", ["4", "2", "AB"]],
    ["TXT", '"a  b" "c"', ['"a  b" "c"']],
    ["TXT", '" a"', ['" a"']],
    ["TXT", '"say \\"a\\""', ['"say \\"a\\""']],
  ]) {
    assert.deepEqual(split(type, data), values);
    assert.equal(join(type, values), data);
  }
  assert.deepEqual(split("TXT", `"${"a".repeat(255)}" "b"`), [`${"a".repeat(255)}b`]);
});

test("random records are read back as the commands print them", () => {
  const seed = 1;
  let state = seed;
  const below = (bound) => {
    state = (state * 48271) % 2147483647;
    return state % bound;
  };
  const some = (items, least) => Array.from({ length: least + below(4) }, () => items[below(items.length)]).join("");
  const name = () => `${some(["a", "1", "_", "\\.", '\\"', "\\(", "\\)", "\\;", "\\$", "\\032"], 1)}.example.org.`;
  const string = () => `"${some(["a", "1", " ", "  ", '\\"', "\\\\", ";", "(", ")", "'", " TXT ", " Auto", "v="], 0)}"`;
  const generators = {
    A: () => `192.0.2.${below(256)}`,
    CAA: () => `0 issue ${string()}`,
    CNAME: name,
    DS: () => `${below(65536)} 13 2 ${some(["AB", "12", "1D"], 16)}`,
    HINFO: () => `${string()} ${string()}`,
    HTTPS: () => `1 ${name()} alpn=h2 key667=${string()}`,
    LOC: () => `52 22 23.000 N 4 53 32.000 W -${below(99)}m`,
    MX: () => `${below(65536)} ${name()}`,
    NAPTR: () => `1 2 ${string()} ${string()} ${string()} ${name()}`,
    SRV: () => `0 ${below(100)} ${below(65536)} ${name()}`,
    TXT: () => Array.from({ length: 1 + below(3) }, string).join(" "),
    TYPE65280: () => `\\# 2 ${below(10)}ABC`,
  };
  for (let round = 0; round < 200; round++) {
    for (const [type, generate] of Object.entries(generators)) {
      const record = { name: name(), type, data: generate(), ttl: String(below(3) * 1800) };
      for (const gap of [" IN ", "\tIN\t", "  ", "\t"]) {
        const line = `${record.name}${gap.at(-1)}${record.ttl}${gap}${type}${gap.at(-1)}${record.data}`;
        assert.deepEqual(readPasted(line), record, `seed ${seed}: ${line}`);
      }
      // The node adds the quotes to a plain text.
      const joined = join(type, split(type, record.data));
      assert.ok([joined, `"${joined}"`].includes(record.data), `seed ${seed}: ${record.data}`);
    }
  }
});
