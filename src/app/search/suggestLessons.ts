import { entries } from 'virtual:search-index'
import { descendingBy, distinctItems } from '../../engine/text/collections.ts'
import { CORE_TOPICS } from '../../labs/topics.ts'
import type { SearchEntry } from './searchEntry.ts'
import { index } from './searchIndex.ts'
import { listStems, listSynonymStems } from './searchTerms.ts'

/** The text of one slide. */
export interface SlideText {
  /** The title of the whole deck, which often names the system that the slide only calls "the ring". */
  readonly deckTitle: string
  readonly title: string
  readonly lines: readonly string[]
}

const MAX_SUGGESTIONS = 3
const MAX_WORDS = 80
const TITLE_WEIGHT = 4
const SYNONYM_WEIGHT = 0.7
const MAIN_LESSON_WEIGHT = 1.3
const DECK_TOPIC_WEIGHT = 2
/** A lesson must have this share of the slide's words, so that a slide about office hours gets no suggestion. */
const MIN_MATCHED_SHARE = 0.3

const MAIN_LESSON_PATHS = new Set(CORE_TOPICS.flatMap(({ lab, lessons }) => lessons.map((name) => `/${lab}/${name}`)))

const listWordStems = (text: string): string[] =>
  distinctItems(listStems(text).filter((stem) => /\p{L}.|[+>]/u.test(stem)))

/** Returns the score of each entry that has the word or a synonym. */
function scoreWord(stem: string): Map<SearchEntry | undefined, number> {
  const search = (term: string, weight: number) => index.search(term, { boostTerm: () => weight })
  const hits = [...search(stem, 1), ...listSynonymStems(stem).flatMap((other) => search(other, SYNONYM_WEIGHT))]
  return new Map(hits.sort((a, b) => a.score - b.score).map(({ id, score }) => [entries[id], score]))
}

/** Lists the lessons and pages that best match a slide, among the `candidates`, which are keyed by their URL path. */
export function suggestLessons<Lesson>(slide: SlideText, candidates: ReadonlyMap<string, Lesson>): Lesson[] {
  const titleStems = listWordStems(slide.title)
  const words = distinctItems([...titleStems, ...listWordStems(slide.lines.join(' '))])
    .slice(0, MAX_WORDS)
    .map((stem) => ({ scores: scoreWord(stem), weight: titleStems.includes(stem) ? TITLE_WEIGHT : 1 }))
  const totalWeight = words.reduce((sum, { weight }) => sum + weight, 0)
  const deckStems = listWordStems(slide.deckTitle)
  const ranked = entries.flatMap((entry) => {
    const lesson =
      'path' in entry.target &&
      entry.kind !== 'challenge' &&
      entry.kind !== 'build' &&
      candidates.get(entry.target.path)
    const matched = words.filter(({ scores }) => scores.has(entry))
    const share = matched.reduce((sum, { weight }) => sum + weight, 0) / totalWeight
    if (!lesson || !(share >= MIN_MATCHED_SHARE)) return []
    const isMain = 'path' in entry.target && MAIN_LESSON_PATHS.has(entry.target.path)
    const isDeckTopic = listWordStems(entry.topic ?? '').some((stem) => deckStems.includes(stem))
    const score = matched.reduce((sum, { scores, weight }) => sum + weight * (scores.get(entry) ?? 0), 0)
    return { lesson, score: score * (isMain ? MAIN_LESSON_WEIGHT : 1) * (isDeckTopic ? DECK_TOPIC_WEIGHT : 1) }
  })
  return ranked
    .sort(descendingBy('score'))
    .slice(0, MAX_SUGGESTIONS)
    .map(({ lesson }) => lesson)
}
