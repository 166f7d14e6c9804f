import { expect, test } from 'vitest'
import { listFilesOfRoute } from '../../../src/app/first-load/routeFiles.ts'

const routes = {
  files: ['entry.js', 'home.js', 'run.js', 'chord.js'],
  entry: [0],
  home: [1],
  run: [2],
  labs: { chord: { files: [3], firstScenario: 'chord-join-50' } },
  pictures: ['chord-join-50'],
}
const run = ['entry.js', 'run.js', 'chord.js']
const join = { files: [...run, 'scenarios/chord-join-50.json'], picture: 'still-pictures/chord-join-50.html' }

test.each([
  ['', { files: ['entry.js', 'home.js'] }],
  ['/chord', join],
  ['/chord/chord-join-50', join],
  ['/chord/chord-join-50/8/abc', { files: join.files }],
  ['/chord/chord-lookup-42', { files: run }],
  ['/chord/chord-..%2F..%2Fsecret', { files: run }],
  ['/chord/experiments', { files: ['entry.js'] }],
  ['/constructor/constructor-1', { files: ['entry.js'] }],
])('the path "%s" preloads only files that the build has listed', (path, expected) => {
  expect(listFilesOfRoute(routes, path)).toEqual(expected)
})
