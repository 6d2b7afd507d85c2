package com.example.billing;

import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;

/** Each run starts a new context, and closes it. */
@ActiveProfiles("fresh")
@DirtiesContext
class FreshContextTests extends BillingTests {

}
