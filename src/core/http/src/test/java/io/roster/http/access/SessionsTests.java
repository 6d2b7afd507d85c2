package io.roster.http.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class SessionsTests {

	private static final Duration LENGTH = Duration.ofHours(1);

	private static final Map<String, String> ISSUER_DATA = Map.of("refresh", "r");

	private final TestKey key = TestKey.make("sessions", "none");

	private final Set<String> signedOut = new HashSet<>();

	private final Sessions sessions = sessions(this.key, Clock.systemUTC());

	private final Session ada = this.sessions
		.begin(Map.of("sub", "7", "preferred_username", "ada", "roles", List.of("operator")));

	@Test
	void aTokenIsReadByEachServiceThatHasTheKeyForFiveMinutes() {
		String token = this.sessions.issueTokens(this.ada, ISSUER_DATA).token();
		assertThat(after(Duration.ofMinutes(4)).authenticate(token)).returns("ada", Caller::name)
			.returns(Role.OPERATOR, Caller::role)
			.returns(Caller.PERSON, Caller::type);
		assertRefused(after(Duration.ofMinutes(5).plusSeconds(1)), token);
		assertThat(after(Duration.ofMinutes(6)).find(token)).isEqualTo(this.ada);
	}

	@Test
	void renewalsEndWithTheSession() {
		String renewal = Objects.requireNonNull(this.sessions.issueTokens(this.ada, ISSUER_DATA).renewal());
		Sessions late = after(LENGTH.minusMinutes(1));
		assertThat(late.readRenewal(renewal)).isEqualTo(new Sessions.Renewal(this.ada, ISSUER_DATA));
		Sessions.Tokens last = late.issueTokens(this.ada, ISSUER_DATA);
		assertThat(last.renewal()).isNull();
		assertRefused(after(LENGTH.plusSeconds(61)), last.token());
		assertThatIllegalArgumentException().isThrownBy(() -> after(LENGTH).readRenewal(renewal));
	}

	@Test
	void withoutARefreshTokenTheTokenLastsAsLongAsTheSession() {
		assertThat(after(LENGTH).authenticate(this.sessions.issueTokens(this.ada, null).token()).name())
			.isEqualTo("ada");
	}

	@Test
	void aSignOutEndsTheTokenTheRenewalAndOpenConnections() {
		Sessions.Tokens tokens = this.sessions.issueTokens(this.ada, ISSUER_DATA);
		Caller connected = this.sessions.authenticate(tokens.token());
		this.signedOut.add(this.ada.id());
		assertRefused(this.sessions, tokens.token());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.sessions.readRenewal(Objects.requireNonNull(tokens.renewal())));
		assertThat(connected.isExpired(Instant.now())).isTrue();
	}

	@Test
	void aTokenNeedsTheIdOfItsSession() throws JOSEException {
		long expiry = Instant.now().plus(LENGTH).getEpochSecond();
		String withId = sign(Map.of("sub", "ada", "role", "viewer", "exp", expiry, "sid", this.ada.id()));
		assertThat(this.sessions.authenticate(withId).role()).isEqualTo(Role.VIEWER);
		assertRefused(this.sessions, sign(Map.of("sub", "ada", "role", "viewer", "exp", expiry)));
	}

	private String sign(Map<String, Object> claims) throws JOSEException {
		JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), new Payload(claims));
		token.sign(new MACSigner(this.key.value()));
		return "rs_" + token.serialize();
	}

	@Test
	void aTokenWithAnotherKeyOrPurposeIsRejected() {
		Sessions.Tokens own = this.sessions.issueTokens(this.ada, ISSUER_DATA);
		Sessions.Tokens foreign = sessions(TestKey.make("other", "none"), Clock.systemUTC()).issueTokens(this.ada,
				ISSUER_DATA);
		for (String bad : List.of(foreign.token(), "rs_", "rs_x", "rs_" + own.renewal())) {
			assertRefused(this.sessions, bad);
		}
		for (String bad : List.of(Objects.requireNonNull(foreign.renewal()), "", "a.b.c.d.e", own.token())) {
			assertThatIllegalArgumentException().as(bad).isThrownBy(() -> this.sessions.readRenewal(bad));
		}
	}

	@Test
	void aUserWithoutAValidNameOrARoleIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.sessions.begin(Map.of("sub", "a\nb")))
			.withMessageContaining("preferred_username");
		assertThatIllegalArgumentException().isThrownBy(() -> this.sessions.begin(Map.of("sub", "bob")))
			.withMessageContaining("'bob' has no role here");
	}

	/** The claims have the forms that the issuers' manuals give for their ID tokens. */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					Entra ID, app roles | preferred_username | roles | operator | ann@example.com | {"sub":"AAbb","name":"Ann","preferred_username":"ann@example.com","roles":["viewer","operator"],"ver":"2.0"}
					Entra ID, groups | preferred_username | groups | 0d5a9f0e-7c1b-4f57-9a55-3f2e1b6c8d40 | ann@example.com | {"sub":"AAbb","preferred_username":"ann@example.com","groups":["0d5a9f0e-7c1b-4f57-9a55-3f2e1b6c8d40"]}
					Okta | preferred_username | groups | Platform Team | ann@example.com | {"sub":"00u1","preferred_username":"ann@example.com","groups":["Everyone","Platform Team"],"amr":["pwd"]}
					Google, no groups | preferred_username | email | ann@example.com | ann@example.com | {"sub":"1076","email":"ann@example.com","email_verified":true,"hd":"example.com"}
					AD FS, one group | upn | group | Platform Team | ann@example.com | {"sub":"x8Zq=","upn":"ann@example.com","unique_name":"EXAMPLE\\\\ann","group":"Platform Team"}
					""")
	void claimsOfCommonIssuersYieldTheNameAndTheOperatorRole(String issuer, String nameClaim, String rolesClaim,
			String group, String name, String claims) {
		Sessions company = new Sessions(properties(this.key, nameClaim, rolesClaim, List.of(group)), (id) -> false,
				Clock.systemUTC());
		assertThat(company.begin(JsonMapper.shared().readValue(claims, new TypeReference<Map<String, Object>>() {
		}))).as(issuer).returns(name, Session::name).returns(Role.OPERATOR, Session::role);
	}

	@ParameterizedTest
	@CsvSource({ "viewer, VIEWER", "client, CLIENT", "operator, OPERATOR" })
	void aSessionGetsTheRoleThatTheIssuerReportsLater(String claim, Role role) {
		assertThat(this.sessions.updateRole(this.ada, Map.of("roles", claim)))
			.isEqualTo(new Session(this.ada.id(), "ada", role, ApplicationGrant.NONE));
	}

	@Test
	void anExpiredTokenIdentifiesItsSessionForTheSignOut() {
		String expired = after(Duration.ofMinutes(-30)).issueTokens(this.ada, ISSUER_DATA).token();
		assertRefused(this.sessions, expired);
		assertThat(this.sessions.find(expired)).isEqualTo(this.ada);
	}

	@ParameterizedTest
	@CsvSource({ "roles", "teams", "groups" })
	void aWordOfAnotherGroupGrantsNoRole(String claim) {
		Sessions company = new Sessions(properties(this.key, "sub", claim, List.of("admins", "CN=ops", "DC=example")),
				(id) -> false, Clock.systemUTC());
		assertThat(company.begin(Map.of("sub", "ada", claim, "CN=ops,DC=example")).role()).isEqualTo(Role.OPERATOR);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> company.begin(Map.of("sub", "bob", claim, "printer admins")))
			.withMessageContaining("'bob' has no role here");
	}

	@Test
	void aShortKeyIsRefused() {
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> sessions(new TestKey("short", "none", "x".repeat(31)), Clock.systemUTC()))
			.withMessageContaining("roster.access.session.key");
	}

	@ParameterizedTest
	@ValueSource(strings = { "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "passwordpasswordpasswordpassword",
			"0123456789abcdef0123456789abcdef", "abcdefghijklmnopqrstuvwxyz123456", "12345678901234567890123456789012",
			"secret00000000000000000000000000" })
	void aKeyThatRepeatsOrCountsIsRefused(String text) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> new SessionTokens(text))
			.withMessageContaining("roster.access.session.key repeats or counts");
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 16, 36 })
	void randomKeysOfTheLeastLengthAreAccepted(int radix) {
		Random random = new Random(radix);
		for (int i = 0; i < 1000; i++) {
			String text = random.ints(32, 0, radix)
				.mapToObj((digit) -> Integer.toString(digit, radix))
				.collect(Collectors.joining());
			assertThatCode(() -> new SessionTokens(text)).as(text).doesNotThrowAnyException();
		}
	}

	private static void assertRefused(Sessions sessions, String token) {
		assertThatExceptionOfType(InvalidBearerTokenException.class).as(token)
			.isThrownBy(() -> sessions.authenticate(token));
	}

	private Sessions after(Duration time) {
		return sessions(this.key, Clock.offset(Clock.systemUTC(), time));
	}

	private Sessions sessions(TestKey key, Clock clock) {
		return new Sessions(properties(key, "preferred_username", "roles", List.of()), this.signedOut::contains, clock);
	}

	private static AccessProperties properties(TestKey key, String nameClaim, String rolesClaim,
			List<String> operators) {
		return new AccessProperties(List.of(),
				new AccessProperties.Jwt(rolesClaim, new AccessProperties.Groups(List.of(), List.of(), operators),
						List.of()),
				new AccessProperties.Session(key.value(), LENGTH, nameClaim, false), DataSize.ofKilobytes(1), List.of(),
				null, null);
	}

}
