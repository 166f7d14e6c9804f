import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** The headlines of the default screens in the sections Directories and Chord. */
const headlines = JSON.parse(readFileSync('public/lectures/lecture-1.json', 'utf8'))
  .sections.slice(1, 3)
  .flatMap(({ stops }) => stops)
  .filter(({ optional }) => !optional)
  .flatMap(({ beats }) => beats.map(({ claim }) => claim.replaceAll('*', '')))
  .join('\n')
  .toLowerCase()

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
  ['replicated', 'slide 31'],
])('a headline of lecture 1 uses the term "%s" (CS162 lecture 24, %s)', (term) => {
  expect(headlines).toContain(term.toLowerCase())
})
