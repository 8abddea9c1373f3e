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
