/**
 * A word such as "(multiprogramming)", "producer-consumer" or "find_successor(112)", with any punctuation around it.
 */
const ORDINARY_WORD = /^\p{P}*\p{L}\p{Ll}{0,23}(([-’'/]\p{L}{1,15}){0,3}|(_\p{Ll}{1,15})?\(\d{0,10}\))\p{P}*$/u

/** A sentence in these scripts looks like one long word, but a line can break inside it. */
const SCRIPT_WITHOUT_SPACES = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]/u

/** Truncates long words such as URLs, which do not fit in a sentence. The screen reader text keeps them in full. */
export const truncateLongWords = (text: string) =>
  text.replaceAll(/(\S{15})\S{2,}?(?=[.,;:]?”?[.,;:]?(?:\s|$))/gu, (word, start: string) =>
    ORDINARY_WORD.test(word) || SCRIPT_WITHOUT_SPACES.test(word) ? word : `${start}…`,
  )
