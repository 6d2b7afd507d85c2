package io.roster.entitytests;

import org.springframework.data.jpa.repository.JpaRepository;

interface Purchases extends JpaRepository<Purchase, Long> {

	Purchase findByCode(String code);

}
