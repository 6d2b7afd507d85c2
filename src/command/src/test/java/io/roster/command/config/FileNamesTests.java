package io.roster.command.config;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FileNamesTests {

	/** The columns are files, declared applications, known profiles, and meanings. */
	@ParameterizedTest
	@CsvSource(delimiter = ';',
			textBlock = """
					orders orders-prod orders-canary            ;             ; staging      ; orders orders,prod orders,canary
					orders orders-api                           ;             ;              ; orders refused
					orders orders-api                           ; orders      ;              ; orders refused
					orders orders-api orders-api-prod           ;             ; prod         ; orders refused refused
					orders orders-api orders-api-prod           ; orders-api  ; prod         ; orders orders-api orders-api,prod
					orders orders-api-dev                       ;             ;              ; orders refused
					orders orders-api-dev                       ; orders-api  ; api-dev      ; orders orders-api,dev
					orders-api orders-api-v2                    ; orders-api  ;              ; orders-api refused
					orders orders-test                          ; orders-test ; test         ; orders orders-test
					billing-staging billing-prod                ;             ; staging      ; billing,staging billing,prod
					billing-staging billing-prod                ;             ;              ; billing,staging billing,prod
					billing-eu billing-us                       ;             ; eu           ; billing,eu refused
					billing-eu billing-us                       ;             ; eu us        ; billing,eu billing,us
					billing-prod billing-us                     ;             ;              ; billing,prod refused
					billing-prod                                ;             ; prod         ; billing,prod
					billing-prod                                ; billing     ;              ; billing,prod
					load-test                                   ;             ; prod         ; load-test
					load-test load-test-prod                    ;             ;              ; load-test load-test,prod
					load-test orders orders-test                ;             ;              ; load-test orders orders,test
					load-test                                   ; load-test   ; test         ; load-test
					api-gateway api-docs vets-service           ;             ;              ; api-gateway api-docs vets-service
					api-gateway api-gateway-eu-west             ;             ;              ; api-gateway refused
					api-gateway api-gateway-eu-west             ;             ; eu-west west ; api-gateway api-gateway,eu-west
					orders orders-prod orders-prod-eu           ;             ; eu           ; orders orders,prod refused
					application application-eu billing-eu       ;             ;              ; application application,eu billing,eu
					application-eu-prod orders orders-eu-prod   ;             ; prod         ; application,eu-prod orders orders,eu-prod
					application-form tax-form                   ; application-form ;         ; application-form tax-form
					""")
	void aSuffixIsAProfileOnlyWithEvidence(String files, @Nullable String declared, @Nullable String profiles,
			String meanings) {
		FileNames rule = new FileNames(words(files), words(declared), words(profiles));
		assertThat(words(files)).map((name) -> meaning(rule, name)).isEqualTo(words(meanings));
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
			spring.config.activate.on-profile: eu-west # or us                ; eu-west
			spring.config.activate.on-profile=eu,us~#---~a=b                  ; eu us
			spring.config.activate.onProfile[0] = eu                          ; eu
			"spring.config.activate.on-profile": "eu"                         ; eu
			spring:~  config:~    activate:~      on-profile: [eu, 'us']~a: b ; eu us
			spring.config.activate:~  on-profile:~  - eu~  # asia~  - us~---  ; eu us
			spring.config.activate.on-profile: "(eu | us) & !cloud"           ; eu us cloud
			a: 1~# spring.config.activate.on-profile: eu                      ;
			report.on-profile: eu                                             ;
			spring.profiles.group.prod: eu                                    ;
			""")
	void onlyOnProfileLinesNameProfiles(String lines, @Nullable String profiles) {
		assertThat(DocumentProfiles.of(lines.replace("~", "\n"))).isEqualTo(words(profiles));
		assertThat(DocumentProfiles.of(lines.replace("~", "\r\n"))).isEqualTo(words(profiles));
	}

	private static String meaning(FileNames rule, String name) {
		if (rule.ambiguityOf(name).isPresent()) {
			return "refused";
		}
		String application = rule.applicationOf(name);
		return application.equals(name) ? name : application + "," + FileNames.suffix(name, application);
	}

	private static List<String> words(@Nullable String text) {
		return (text != null) ? List.of(text.split(" +")) : List.of();
	}

}
