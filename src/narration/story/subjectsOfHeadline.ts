import type { Address } from '../../engine/kernel/role.ts'
import type { KeyStepSubjects, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { parseKeyStepHeadline, stripHeadlineMarkup } from './keyStepClaims.ts'

const listNodeChips = (claim: string): Address[] =>
  parseKeyStepHeadline(claim).flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : []))

const listQuotedWords = (claim: string): string[] => Array.from(claim.matchAll(/“(.+?)”/g), ([, word = '']) => word)

/** Finds a chip such as "[25]", or a number after its noun, such as "node 60". */
const findChordSubjects = (claim: string): KeyStepSubjects => ({
  nodes: Array.from(claim.matchAll(/\[(\d+)\]|\bnode (\d+)/gi), ([, chip, plain]) => Number(chip ?? plain)),
})

const JOB_COLUMNS_BY_NOUN: Readonly<Record<string, readonly string[]>> = {
  split: ['split'],
  'map task': ['map', 'partition'],
  reducer: ['reduce', 'output'],
}

/** Finds the quoted word or the first tuple, and the numbered tasks, such as "Map tasks 6 and 7". */
function findJobSubjects(claim: string): KeyStepSubjects {
  const headline = stripHeadlineMarkup(claim)
  const mentions = [...headline.toLowerCase().matchAll(/(split|map task|reducer)s? (\d+(?: and \d+)?)/g)]
  const boxes = mentions.flatMap(([, noun = '', numbers = '']) =>
    numbers.split(' and ').flatMap((index) => (JOB_COLUMNS_BY_NOUN[noun] ?? []).map((column) => `${column} ${index}`)),
  )
  const [word, tuple] = /(?<=["“])[^"”]+(?=["”])|(\[\d+(?:, ?\d+)+\])/.exec(headline) ?? []
  // A headline that lists several words is not about the first of them.
  const key = tuple?.replaceAll(' ', '') ?? (new Set(listQuotedWords(headline)).size > 1 ? undefined : word)
  return {
    nodes: claim.includes('[master]') ? ['master'] : [],
    keys: key === undefined ? [] : [key],
    parts: /barrier/i.test(headline) ? [...boxes, 'barrier'] : boxes,
  }
}

/** Finds the chips, and the highlighted amounts. It writes "6 CPUs, 4 GB" as the lecture does: `<6 CPU, 4 GB>`. */
function findMesosSubjects(claim: string): KeyStepSubjects {
  const highlighted = parseKeyStepHeadline(claim).flatMap((part) =>
    typeof part === 'object' && 'change' in part ? part.change : [],
  )
  const amounts = highlighted.join(' ').match(/\d[\d.,]* CPUs?(, [\d.,]+ (GB|GPUs?|Mb\/s))+/g) ?? []
  return { nodes: listNodeChips(claim), parts: amounts.map((amount) => `<${amount.replace(/(?<=U)s|,(?=\d)/g, '')}>`) }
}

const SUBJECT_FINDERS: Readonly<Record<string, (claim: string) => KeyStepSubjects>> = {
  chord: findChordSubjects,
  mapreduce: findJobSubjects,
  mesos: findMesosSubjects,
  spark: (claim) => ({ parts: listQuotedWords(claim).slice(0, 1) }),
  stack: (claim) => ({ keys: listQuotedWords(claim) }),
  threads: (claim) => ({ nodes: listNodeChips(claim) }),
}

/** Returns the subjects that a headline names, or undefined if the lab's figure uses no subjects. */
export function findSubjectsOfHeadline(lab: string, claim: string): KeyStepSubjects | undefined {
  const subjects = SUBJECT_FINDERS[lab]?.(claim)
  return subjects && Object.fromEntries(Object.entries(subjects).filter(([, items]) => items.length > 0))
}

const MAX_KEY_LENGTH = 200

/** Returns the subjects to store when a story's key step goes into a file, where it counts as an author's key step. */
export function completeSubjectsForFile(
  lab: string,
  { claim, subjects }: ScenarioKeyStep,
): KeyStepSubjects | undefined {
  const named = findSubjectsOfHeadline(lab, claim)
  const keys = subjects?.keys?.filter(({ length }) => length <= MAX_KEY_LENGTH)
  return named && { ...named, ...subjects, ...(keys && { keys }) }
}
