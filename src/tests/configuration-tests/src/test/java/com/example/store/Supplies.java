package com.example.store;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;

/** A Feign client whose address and headers come from the configuration. */
@FeignClient("supplies")
public interface Supplies {

	@GetMapping("/supplies")
	String list();

}
