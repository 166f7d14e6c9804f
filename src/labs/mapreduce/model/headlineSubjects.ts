import { type KeyStepWithStepNumber, stripHeadlineMarkup } from '../../../narration/story/keyStepClaims.ts'

/** The parts of a job that a key step's headline talks about. */
export interface JobHeadlineSubjects {
  /** The quoted word, or the first tuple, such as [1, 2]. A tuple is returned as its key, without spaces. */
  readonly key: string | undefined
  /** The names of the boxes, such as `map 0` or `reduce 2`. */
  readonly boxes: ReadonlySet<string>
  readonly hasBarrier: boolean
}

const COLUMNS_BY_NOUN: Readonly<Record<string, readonly string[]>> = {
  split: ['split'],
  'map task': ['map', 'partition'],
  reducer: ['reduce', 'output'],
}

/** Finds the key and the numbered tasks in a headline, such as "Map tasks 6 and 7". */
export function findSubjectsOfHeadline(headline: string): JobHeadlineSubjects {
  const mentions = [...headline.toLowerCase().matchAll(/(split|map task|reducer)s? (\d+(?: and \d+)?)/g)]
  const boxes = mentions.flatMap(([, noun = '', numbers = '']) =>
    numbers.split(' and ').flatMap((index) => (COLUMNS_BY_NOUN[noun] ?? []).map((column) => `${column} ${index}`)),
  )
  const [word, tuple] = /(?<=["“])[^"”]+(?=["”])|(\[\d+(?:, ?\d+)+\])/.exec(headline) ?? []
  // A headline that lists several words is not about the first of them.
  const isList = new Set(headline.match(/“[^”]+”/g)).size > 1
  return {
    key: tuple?.replaceAll(' ', '') ?? (isList ? undefined : word),
    boxes: new Set(boxes),
    hasBarrier: /barrier/i.test(headline),
  }
}

/** Returns undefined for a derived key step about a failure, whose messages and tasks must not be dimmed. */
export function findSubjectsOfKeyStep({
  definition,
  isDerived,
  followedKey,
}: KeyStepWithStepNumber): JobHeadlineSubjects | undefined {
  if (!isDerived) return findSubjectsOfHeadline(stripHeadlineMarkup(definition.claim))
  const hasBarrier = definition.label === 'Barrier'
  if (followedKey === undefined && !hasBarrier) return undefined
  return { boxes: findSubjectsOfHeadline(definition.claim).boxes, key: followedKey, hasBarrier }
}
