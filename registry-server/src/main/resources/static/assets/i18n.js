// English and Chinese. Each view brings its messages: add({en: {'x.y': 'Text with {name}'}, zh: {…}}).

const KEY = 'roster.language';
const LANGUAGES = ['en', 'zh'];
const messages = { en: {}, zh: {} };

let language = first(localStorage.getItem(KEY), ...navigator.languages.map((tag) => tag.slice(0, 2))) ?? 'en';

function first(...wanted) {
	return wanted.find((one) => LANGUAGES.includes(one));
}

export function add(more) {
	LANGUAGES.forEach((one) => Object.assign(messages[one], more[one]));
}

export function current() {
	return language;
}

export function choose(other) {
	language = other;
	localStorage.setItem(KEY, other);
	document.documentElement.lang = (other === 'zh') ? 'zh-Hans' : 'en';
}

/** The text of a key; one with '{count}' may have a singular, 'key.one'. '{n|is|are}' is the word that fits the number n. */
export function t(key, values = {}) {
	const all = messages[language];
	const text = ((values.count === 1 && all[key + '.one']) || all[key]) ?? messages.en[key] ?? key;
	return text.replace(/\{(\w+)(?:\|([^|}]*)\|([^|}]*))?\}/g, (whole, name, one, many) => !(name in values) ? whole : (one === undefined) ? values[name] : (values[name] === 1) ? one : many);
}

const formats = new Map();

/** To make a format takes a hundred times as long as to use it. */
function format(Type, options) {
	const key = language + JSON.stringify(options);
	formats.has(key) || formats.set(key, new Type(language, options));
	return formats.get(key);
}

/** For times of which some may be of another day: those have their date. */
function dated(timeStyle, ...times) {
	const today = new Date().toDateString();
	const date = times.every((at) => new Date(at).toDateString() === today) ? {} : { dateStyle: 'short' };
	return format(Intl.DateTimeFormat, { ...date, timeStyle, hourCycle: 'h23' });
}

/** A time of day to the second, or to the minute, with the date if it is not today. */
export function time(at, timeStyle = 'medium') {
	return dated(timeStyle, at).format(new Date(at));
}

/** A time to the second, always with its date and all digits of the year. */
export function fullTime(at) {
	return format(Intl.DateTimeFormat, { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' }).format(new Date(at));
}

/** From one minute to another, with the date if not both are today. */
export function range(from, to) {
	return dated('short', from, to).formatRange(from, to);
}

/** The hour and the minute, for an axis. All other times may be of another day. */
export function clock(at) {
	return format(Intl.DateTimeFormat, { timeStyle: 'short', hourCycle: 'h23' }).format(at);
}

/** How long ago, or how long it takes: '4 s', '12 min', '3 h', '5 d'. */
export function span(ms) {
	const seconds = Math.max(0, Math.round(ms / 1000));
	const [count, unit] = (seconds < 120) ? [seconds, 'second'] : (seconds < 7200) ? [Math.floor(seconds / 60), 'minute']
		: (seconds < 172_800) ? [Math.floor(seconds / 3600), 'hour'] : [Math.floor(seconds / 86_400), 'day'];
	// A number stands apart from a Chinese word, as in the messages.
	return format(Intl.NumberFormat, { style: 'unit', unit, unitDisplay: 'short' }).format(count).replace(/(\d)(?=\p{Script=Han})/u, '$1 ');
}

add({ en: { 'list.and': ', ' }, zh: { 'list.and': '、' } });
choose(language);
