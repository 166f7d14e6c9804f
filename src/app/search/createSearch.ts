import { entries, wordCounts } from 'virtual:search-index'
import { descendingBy, distinctItems, findById, indexItemsBy } from '../../engine/text/collections.ts'
import { COURSE_TOPICS, type CourseTopic } from '../../labs/catalog.ts'
import { CORE_TOPICS } from '../../labs/topics.ts'
import type { AppCommand } from '../commands/appCommand.ts'
import { COMMAND_GROUP_LABELS } from '../commands/commandGroups.ts'
import {
  createQueryReader,
  type QueryWord,
  type RankedDocument,
  rankDocuments,
  weighMatchedWords,
} from './rankDocuments.ts'
import type { SearchDocument, SearchEntry, SearchKind, SearchPassage, SearchTarget } from './searchEntry.ts'
import { index } from './searchIndex.ts'
import { addToVocabulary, createVocabulary } from './spelling.ts'

const MAX_RESULTS = 8
const MAX_SUGGESTED_TOPICS = 5
const CORE_TOPIC_WEIGHT = 1.3
const WEIGHT_OF_REPEATED_KIND = 0.9
const CURRENT_TOPIC_WEIGHT = 1.35
/** A chapter explains the most. The manual repeats many terms, but it is about the app. */
const KIND_WEIGHTS: Partial<Record<SearchKind, number>> = {
  topic: 1.5,
  chapter: 1.25,
  lecture: 0.9,
  challenge: 0.7,
  manual: 0.8,
}

export interface EntryResult {
  readonly entry: SearchEntry
  /** The sentence that matches best, among those that the student may see. */
  readonly sentence: string | undefined
  readonly target: SearchTarget
  readonly words: readonly QueryWord[]
}

export interface SearchOutcome {
  readonly results: readonly (EntryResult | AppCommand)[]
  /** Set only if there is no result. */
  readonly nearestTopics: readonly CourseTopic[]
}

export interface SearchContext {
  readonly commands: readonly AppCommand[]
  readonly currentTopic: string | undefined
  hasSeenQuestion(lecture: string, question: string): boolean
}

const vocabulary = createVocabulary(wordCounts)
let indexedCommands: readonly SearchDocument[] = []

/** The commands depend on the page. They join the same index, so that their scores can be compared with the others. */
function indexCommands(commands: readonly AppCommand[]): void {
  index.removeAll(indexedCommands)
  indexedCommands = commands.map(({ id, title, group, keywords = '' }) => ({
    id,
    name: title,
    context: COMMAND_GROUP_LABELS[group],
    question: '',
    about: keywords,
    text: '',
  }))
  index.addAll(indexedCommands)
  for (const { name, about } of indexedCommands) addToVocabulary(vocabulary, `${name} ${about}`)
}

const findBest = <Item>(items: readonly Item[], weigh: (item: Item) => number): Item | undefined =>
  items.map((item) => ({ item, weight: weigh(item) })).sort((a, b) => b.weight - a.weight)[0]?.item

const SENTENCE_END = /(?<=[.?!]) (?=\p{Lu})/u
/** The headline of a screen is shown whole, because its second sentence often needs the first. */
const MAX_WHOLE_PASSAGE_LENGTH = 200

function describeMatch(entry: SearchEntry, words: readonly QueryWord[], context: SearchContext): EntryResult {
  const { passages, kind } = entry
  // If the best passage follows a question that the student has not seen, the result shows that question.
  const hideAnswer = (passage: SearchPassage | undefined): SearchPassage | undefined => {
    const { follows } = passage ?? {}
    const isHidden = follows && !context.hasSeenQuestion(follows.lecture, follows.question)
    return isHidden ? hideAnswer(passages[follows.passage]) : passage
  }
  // A query that names the entry asks for its beginning.
  const isNamed = namesAllWords(`${entry.title} ${entry.question ?? ''}`, words)
  const passage = hideAnswer(isNamed ? passages[0] : findBest(passages, ({ text }) => weighMatchedWords(text, words)))
  const isWhole = passage === undefined || kind === 'definition' || passage.text.length <= MAX_WHOLE_PASSAGE_LENGTH
  const sentence = isWhole
    ? passage?.text
    : findBest(passage.text.split(SENTENCE_END), (text) => weighMatchedWords(text, words))
  return { entry, sentence, target: passage?.target ?? entry.target, words }
}

const namesAllWords = (title: string, words: readonly QueryWord[]): boolean =>
  words.every((word) => weighMatchedWords(title, [word]) > 0)

const MIN_LENGTH_OF_COMMAND_NAME = 3
const MAX_NAMED_COMMANDS = 2

/** Whether the query starts the title of an action, or is most of a title. Such a title may be mostly filler words. */
function namesCommand(query: string, { title, group }: AppCommand): boolean {
  const [typed, name] = [query.trim().toLowerCase(), title.toLowerCase()]
  const isAction = group !== 'topics' && group !== 'lectures'
  if (isAction && typed.length >= MIN_LENGTH_OF_COMMAND_NAME && name.startsWith(typed)) return true
  return 2 * typed.length > name.length && name.includes(typed)
}

/** Lowers each further result of one kind, so that the first results offer different ways to learn. */
function mixKinds(ranked: readonly RankedDocument[], kindOf: (id: SearchDocument['id']) => unknown): RankedDocument[] {
  return [...Map.groupBy(ranked, ({ id }) => kindOf(id)).values()]
    .flatMap((group) => group.map((one, i) => ({ ...one, score: one.score * WEIGHT_OF_REPEATED_KIND ** i })))
    .sort(descendingBy('score'))
}

const entryOf = (id: SearchDocument['id']): SearchEntry | undefined =>
  typeof id === 'number' ? entries[id] : undefined

/**
 * Keeps one result for each content, at the rank of its best match. A lecture needs a speaker, so a lesson or a chapter
 * replaces it if that matches as much of the query. A live system replaces its chapter's stop, because no list offers it.
 */
function mergeSharedContent(ranked: readonly RankedDocument[]): RankedDocument[] {
  return [...Map.groupBy(ranked, ({ id }) => entryOf(id)?.content ?? id).values()].flatMap((group) => {
    const [best] = group
    if (best === undefined) return []
    const forSelfStudy = group.filter(({ id, share }) => entryOf(id)?.kind !== 'lecture' && share >= best.share)
    const live = forSelfStudy.find(({ id }) => entryOf(id)?.kind === 'live')
    return { ...best, id: (live ?? forSelfStudy[0] ?? best).id }
  })
}

/** Returns the search of the page that is open. */
export function createSearch(context: SearchContext): (query: string) => SearchOutcome {
  const commands = indexItemsBy(context.commands, ({ id }) => id)
  indexCommands([...commands.values()])
  const readQuery = createQueryReader(index, vocabulary)
  const weightOf = (id: SearchDocument['id']): number => {
    const entry = entryOf(id)
    if (entry === undefined) return 1
    const { kind, topic } = entry
    const isCore = topic === undefined || findById(CORE_TOPICS, topic) !== undefined
    const isCurrent = topic !== undefined && topic === context.currentTopic
    return (
      (KIND_WEIGHTS[kind] ?? 1) * (isCore || isCurrent ? CORE_TOPIC_WEIGHT : 1) * (isCurrent ? CURRENT_TOPIC_WEIGHT : 1)
    )
  }
  return (query) => {
    const words = readQuery(query)
    const ranked = rankDocuments(words, weightOf)
    const matches = mixKinds(mergeSharedContent(ranked.filter(({ isMatch }) => isMatch)), (id) => entryOf(id)?.kind)
      .slice(0, MAX_RESULTS)
      .flatMap(({ id }): EntryResult | AppCommand | [] => {
        const entry = entryOf(id)
        return entry ? describeMatch(entry, words, context) : (commands.get(String(id)) ?? [])
      })
    const named = context.commands.filter((command) => namesCommand(query, command)).slice(0, MAX_NAMED_COMMANDS)
    const results = distinctItems([...named, ...matches])
    if (results.length > 0) return { results, nearestTopics: [] }
    const near = ranked.flatMap(({ id }) => findById(COURSE_TOPICS, entryOf(id)?.topic) ?? [])
    return { results, nearestTopics: distinctItems([...near, ...CORE_TOPICS]).slice(0, MAX_SUGGESTED_TOPICS) }
  }
}
