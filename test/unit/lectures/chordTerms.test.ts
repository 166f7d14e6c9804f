import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { directoryPageKeySteps } from '../../../src/labs/chord/pages/directory/keySteps.ts'
import { removeAccents } from '../../reword/removeAccents.ts'

const scenarioHeadlines = readdirSync('public/scenarios')
  .filter((file) => file.startsWith('chord-'))
  .flatMap((file) => {
    const { beats = [] } = JSON.parse(readFileSync(`public/scenarios/${file}`, 'utf8'))
    return beats.map(({ claim }) => claim)
  })
const pageHeadlines = directoryPageKeySteps.beats.map(({ claim }) => removeAccents(claim))
const headlines = [...scenarioHeadlines, ...pageHeadlines].join('\n').toLowerCase()

test.each([
  ['directory', 'slides 8 to 12'],
  ['consistent hashing', 'slide 9'],
  ['identifier space', 'slide 10'],
  ['hot spot', 'slide 11'],
  ['single point of failure', 'slide 11'],
  ['O(log M)', 'slide 12'],
  ['lookup', 'slide 13'],
  ['successor', 'slide 13'],
  ['predecessor', 'slide 14'],
  ['stabilization', 'slide 14'],
  ['notify', 'slide 14'],
  ['join', 'slides 15 to 28'],
  ['finger table', 'slide 29'],
  ['successor list', 'slide 30'],
  ['replication', 'slide 31'],
  ['virtual node', 'not on the slides'],
])('a Chord headline uses the term "%s" (CS162 lecture 24, %s)', (term) => {
  expect(headlines).toContain(term.toLowerCase())
})
