package com.example.store;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Mutable properties. The defaults are not empty, so that a lost empty value shows. */
@ConfigurationProperties("store")
public class StoreProperties {

	private BigDecimal price = BigDecimal.ONE;

	private List<String> holidays = List.of("default");

	private List<Integer> sizes = List.of(0);

	private Map<String, String> texts = new LinkedHashMap<>();

	public BigDecimal getPrice() {
		return this.price;
	}

	public void setPrice(BigDecimal price) {
		this.price = price;
	}

	public List<String> getHolidays() {
		return this.holidays;
	}

	public void setHolidays(List<String> holidays) {
		this.holidays = holidays;
	}

	public List<Integer> getSizes() {
		return this.sizes;
	}

	public void setSizes(List<Integer> sizes) {
		this.sizes = sizes;
	}

	public Map<String, String> getTexts() {
		return this.texts;
	}

	public void setTexts(Map<String, String> texts) {
		this.texts = texts;
	}

}
