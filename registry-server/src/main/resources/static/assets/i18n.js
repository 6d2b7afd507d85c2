// Messages and formats in English and Chinese. Each view registers its own messages:
// addMessages({en: {'x.y': 'Text with {name}'}, zh: {…}}).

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
  document.documentElement.lang = code === 'zh' ? 'zh-Hans' : 'en';
}

/**
 * Returns the message for a key in the current language, with its placeholders replaced. Falls back
 * to English, and then to the key. If values.count is 1, the message 'key.one' is preferred. The
 * placeholder '{n|is|are}' selects the singular or plural for the value n.
 */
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

/** Returns a cached Intl format. Creating a format takes a hundred times as long as using it. */
function cachedFormat(Type, options) {
  const key = language + JSON.stringify(options);
  if (!formats.has(key)) {
    formats.set(key, new Type(language, options));
  }
  return formats.get(key);
}

/** Returns a format for the given times, which includes the date unless all of them are today. */
function dateTimeFormatFor(timeStyle, ...times) {
  const today = new Date().toDateString();
  const allToday = times.every((at) => new Date(at).toDateString() === today);
  const date = allToday ? {} : { dateStyle: 'short' };
  return cachedFormat(Intl.DateTimeFormat, { ...date, timeStyle, hourCycle: 'h23' });
}

/**
 * Formats a time to the second, or to the minute with the style 'short'. Includes the date unless
 * it is today.
 */
export function formatTime(at, timeStyle = 'medium') {
  return dateTimeFormatFor(timeStyle, at).format(new Date(at));
}

/** Formats a time to the second, always with the date and the full year. */
export function formatFullTime(at) {
  return cachedFormat(Intl.DateTimeFormat, {
    dateStyle: 'medium',
    timeStyle: 'medium',
    hourCycle: 'h23',
  }).format(new Date(at));
}

/** Formats a time range, by default to the minute. Includes the date unless both are today. */
export function formatRange(from, to, timeStyle = 'short') {
  return dateTimeFormatFor(timeStyle, from, to).formatRange(from, to);
}

/**
 * Formats the hour and minute for an axis. Use formatTime() elsewhere, because the time may be on
 * another day.
 */
export function formatClock(at) {
  return cachedFormat(Intl.DateTimeFormat, { timeStyle: 'short', hourCycle: 'h23' }).format(at);
}

/** Formats a duration in a single unit, such as '4 s', '12 min', '3 h' or '5 d'. */
export function formatDuration(ms) {
  const seconds = Math.max(0, Math.round(ms / 1000));
  const [count, unit] = toDisplayUnit(seconds);
  // Put a space between the number and a Chinese unit, as the messages do.
  return cachedFormat(Intl.NumberFormat, { style: 'unit', unit, unitDisplay: 'short' })
    .format(count)
    .replace(/(\d)(?=\p{Script=Han})/u, '$1 ');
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
