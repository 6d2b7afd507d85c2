// English and Chinese. Each view brings its messages: add({en: {'x.y': 'Text with {name}'}, zh: {…}}).

const LANGUAGE_KEY = 'roster.language';
const LANGUAGES = ['en', 'zh'];
const messages = { en: {}, zh: {} };

const browserLanguages = navigator.languages.map((tag) => tag.slice(0, 2));
let language = firstSupported(localStorage.getItem(LANGUAGE_KEY), ...browserLanguages) ?? 'en';

function firstSupported(...codes) {
	return codes.find((code) => LANGUAGES.includes(code));
}

export function addMessages(translations) {
	LANGUAGES.forEach((code) => Object.assign(messages[code], translations[code]));
}

export function currentLanguage() {
	return language;
}

export function setLanguage(code) {
	language = code;
	localStorage.setItem(LANGUAGE_KEY, code);
	document.documentElement.lang = (code === 'zh') ? 'zh-Hans' : 'en';
}

/** The text of a key; one with '{count}' may have a singular, 'key.one'. '{n|is|are}' is the word that fits the number n. */
export function t(key, values = {}) {
	const translations = messages[language];
	let text = translations[key] ?? messages.en[key] ?? key;
	if (values.count === 1 && translations[key + '.one']) {
		text = translations[key + '.one'];
	}
	return text.replace(/\{(\w+)(?:\|([^|}]*)\|([^|}]*))?\}/g, (match, name, singular, plural) => {
		if (!(name in values)) {
			return match;
		}
		if (singular === undefined) {
			return values[name];
		}
		if (values[name] === 1) {
			return singular;
		}
		return plural;
	});
}

const formats = new Map();

/** To make a format takes a hundred times as long as to use it. */
function cachedFormat(Type, options) {
	const key = language + JSON.stringify(options);
	if (!formats.has(key)) {
		formats.set(key, new Type(language, options));
	}
	return formats.get(key);
}

/** For times of which some may be of another day: those have their date. */
function dateTimeFormatFor(timeStyle, ...times) {
	const today = new Date().toDateString();
	const allToday = times.every((at) => new Date(at).toDateString() === today);
	const date = allToday ? {} : { dateStyle: 'short' };
	return cachedFormat(Intl.DateTimeFormat, { ...date, timeStyle, hourCycle: 'h23' });
}

/** A time of day to the second, or to the minute, with the date if it is not today. */
export function formatTime(at, timeStyle = 'medium') {
	return dateTimeFormatFor(timeStyle, at).format(new Date(at));
}

/** A time to the second, always with its date and all digits of the year. */
export function formatFullTime(at) {
	return cachedFormat(Intl.DateTimeFormat, { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' }).format(new Date(at));
}

/** From one minute to another, with the date if not both are today. */
export function formatRange(from, to) {
	return dateTimeFormatFor('short', from, to).formatRange(from, to);
}

/** The hour and the minute, for an axis. All other times may be of another day. */
export function formatClock(at) {
	return cachedFormat(Intl.DateTimeFormat, { timeStyle: 'short', hourCycle: 'h23' }).format(at);
}

/** How long ago, or how long it takes: '4 s', '12 min', '3 h', '5 d'. */
export function formatDuration(ms) {
	const seconds = Math.max(0, Math.round(ms / 1000));
	const [count, unit] = toDisplayUnit(seconds);
	// A number stands apart from a Chinese word, as in the messages.
	return cachedFormat(Intl.NumberFormat, { style: 'unit', unit, unitDisplay: 'short' }).format(count).replace(/(\d)(?=\p{Script=Han})/u, '$1 ');
}

/** Converts seconds to [count, unit], in the largest unit that gives a count of at least 2. */
function toDisplayUnit(seconds) {
	if (seconds < 120) {
		return [seconds, 'second'];
	}
	if (seconds < 7200) {
		return [Math.floor(seconds / 60), 'minute'];
	}
	if (seconds < 172_800) {
		return [Math.floor(seconds / 3600), 'hour'];
	}
	return [Math.floor(seconds / 86_400), 'day'];
}

addMessages({ en: { 'list.and': ', ' }, zh: { 'list.and': '、' } });
setLanguage(language);
