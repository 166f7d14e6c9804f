import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** Terms from the MapReduce slides of lecture 2 (Extreme Computing), by the subject of the slide. */
const SLIDE_TERMS = {
  'divide and conquer': ['divide and conquer', 'worker'],
  'big ideas': ['scale out', 'failures are common', 'sequential access', 'random access'],
  'map and reduce': ['map', 'mapper', 'reduce', 'reducer', 'key-value pair', 'shuffle and sort'],
  'combine and partition': ['combiner', 'partitioner'],
  runtime: ['runtime', 'barrier', 'intermediate data', 'distributed file system'],
  'execution overview': ['user program', 'master', 'input split', 'local write', 'remote read', 'output file'],
}

/** Standard terms from the MapReduce paper (OSDI 2004) and Hadoop. */
const STANDARD_TERMS = [
  'data locality',
  'heartbeat',
  'fault tolerance',
  're-execution',
  'straggler',
  'backup task',
  'speculative execution',
]

function scenarioHeadlines(): string[] {
  return readdirSync('public/scenarios')
    .filter((file) => /^mapreduce-(?!hdfs-)/.test(file))
    .flatMap((file) => JSON.parse(readFileSync(`public/scenarios/${file}`, 'utf8')).beats ?? [])
    .map(({ claim }) => claim)
}

function lectureHeadlines(): string[] {
  const { sections } = JSON.parse(readFileSync('public/lectures/lecture-2.json', 'utf8'))
  const { stops } = sections.find(({ title }) => title === 'MapReduce')
  return stops.flatMap(({ beats = [] }) => beats).map(({ claim }) => claim)
}

test('every MapReduce term appears in the headline of a key step', () => {
  const headlines = [...scenarioHeadlines(), ...lectureHeadlines()]
  const text = headlines
    .join('\n')
    .replace(/[*[\]]/g, '')
    .toLowerCase()
  const terms = [...Object.values(SLIDE_TERMS).flat(), ...STANDARD_TERMS]
  expect(terms.filter((term) => !text.includes(term))).toMatchInlineSnapshot(`[]`)
})
