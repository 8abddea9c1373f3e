package io.swarmdns.zone.steer;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The country codes of ISO 3166-1, and XK for Kosovo. The continents follow the assignment of
/// GeoNames.
public final class CountryCodes {
  private static final String TABLE =
      """
      AF: AO BF BI BJ BW CD CF CG CI CM CV DJ DZ EG EH ER ET GA GH GM GN GQ GW KE KM LR LS LY MA MG
      AF: ML MR MU MW MZ NA NE NG RE RW SC SD SH SL SN SO SS ST SZ TD TG TN TZ UG YT ZA ZM ZW
      AN: AQ BV GS HM TF
      AS: AE AF AM AZ BD BH BN BT CC CN GE HK ID IL IN IO IQ IR JO JP KG KH KP KR KW KZ LA LB LK MM
      AS: MN MO MV MY NP OM PH PK PS QA SA SG SY TH TJ TM TR TW UZ VN YE
      EU: AD AL AT AX BA BE BG BY CH CY CZ DE DK EE ES FI FO FR GB GG GI GR HR HU IE IM IS IT JE LI
      EU: LT LU LV MC MD ME MK MT NL NO PL PT RO RS RU SE SI SJ SK SM UA VA XK
      NA: AG AI AW BB BL BM BQ BS BZ CA CR CU CW DM DO GD GL GP GT HN HT JM KN KY LC MF MQ MS MX NI
      NA: PA PM PR SV SX TC TT US VC VG VI
      OC: AS AU CK CX FJ FM GU KI MH MP NC NF NR NU NZ PF PG PN PW SB TK TL TO TV UM VU WF WS
      SA: AR BO BR CL CO EC FK GF GY PE PY SR UY VE
      """;

  private static final Map<String, String> CONTINENTS =
      TABLE
          .lines()
          .map(line -> line.split(":? ", -1))
          .flatMap(codes -> Stream.of(codes).skip(1).map(country -> Map.entry(country, codes[0])))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  private CountryCodes() {}

  /// Returns an empty string if no country has this code.
  public static String continent(String country) {
    return CONTINENTS.getOrDefault(country, "");
  }
}
