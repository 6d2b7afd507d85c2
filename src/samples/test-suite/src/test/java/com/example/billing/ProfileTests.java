package com.example.billing;

import org.springframework.test.context.ActiveProfiles;

/** The inherited {@code @EmbeddedRoster} wins over the switches of the profile. */
@ActiveProfiles("test")
class ProfileTests extends BillingTests {

}
