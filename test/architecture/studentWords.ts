/** "Stop" is also a verb, so only its uses as a noun count. */
const STOP_AS_NOUN =
  /\b(a|all|each|fewer|finished|its|last|next|no|one|optional|the|this|unticked) stops?\b|\bof \{\} stops\b|^\{\} stop$|^Stops in\b/i
const OTHER_AUTHOR_WORDS = /(?<![\w.-])(screens?|key steps?|labs?|exercises?|branch(es)?)(?![\w=-])/i
/** A physical screen, markup, and a synonym that the search accepts but never shows. */
const OTHER_MEANINGS =
  /(blank|blank the|full|second|fit on this) screen|screen (is blank|reader)|@media screen|id="screens"|problems exercises/gi

/** Whether a text names a part of the app with a word that only authors and programmers need. */
export const hasAuthorWord = (text: string): boolean =>
  STOP_AS_NOUN.test(text) || OTHER_AUTHOR_WORDS.test(text.replaceAll(OTHER_MEANINGS, ''))

/** The starts of the paths whose texts are for teachers, or describe a file format. */
export const PATHS_FOR_AUTHORS: readonly string[] = [
  'src/app/assignments/results/',
  'src/app/assignments/teacher/',
  'src/app/lecture/LectureScreenPreview.tsx',
  'src/app/lecture/editor/',
  'src/app/lecture/goToTypedScreen.ts',
  'src/app/lecture/speaker/',
  'src/app/presenter/',
  'src/app/teach/',
  'src/cli/',
  'src/engine/lecture/',
  'src/engine/record/keySteps.ts',
  'src/engine/scenario/',
  'src/library/',
  'src/loading/',
  'src/page-models/checkLecture.ts',
  'src/protocols/spark/format.ts',
  'src/protocols/stack/config.ts',
  'src/upgrade/',
]
