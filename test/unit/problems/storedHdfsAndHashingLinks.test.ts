// The expected values come from the exercise pages of version 1.1.
import { expect, test } from 'vitest'
import { parseProblemHeadline } from '../../../src/app/practice/parseProblemHeadline.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { computeOwnValuesResults, loadOwnValuesForm } from '../../../src/problems/ownValuesForm.ts'
import { findOwnValuesPage } from '../../../src/problems/ownValuesPages.ts'

const hdfs = await loadOwnValuesForm(findOwnValuesPage('mapreduce/hdfs-exercise'))
const hashing = await loadOwnValuesForm(findOwnValuesPage('chord/hashing-exercise'))

test.each([
  {
    form: hashing,
    query:
      'servers=P%3A+12%2C+60%3B+Q%3A+33%2C+88&keys=7%2C20%2C41%2C50%2C95&size=100&question=add&added=R%3A+45&removed=A',
    typed: { size: '100', servers: 'P: 12, 60; Q: 33, 88', keys: '7, 20, 41, 50, 95', added: 'R: 45', removed: '' },
    says: 'When server R is added, consistent hashing moves key 41. Hashing with mod N moves 4 of 5 keys.',
  },
  {
    form: hashing,
    query:
      'servers=A%3A+10%2C+55%3B+B%3A+25%2C+70%3B+C%3A+45%2C+90&keys=7%2C20%2C41%2C50%2C95&size=100&question=remove&added=D%3A+35%2C+80&removed=A',
    typed: {
      size: '100',
      servers: 'A: 10, 55; B: 25, 70; C: 45, 90',
      keys: '7, 20, 41, 50, 95',
      added: '',
      removed: 'A',
    },
    says: 'When server A is removed, consistent hashing moves keys 7, 50 and 95. Hashing with mod N moves 3 of 5 keys.',
  },
  {
    form: hdfs,
    query: 'file=300MB&block=128MB&replication=3&racks=3&datanodes=2&writer=w1&fileCount=1&otherFiles=1+GB',
    typed: { racks: '3 × 2', block: '128 MB', replication: '3', file: '300 MB, 1 GB', writer: 'w1' },
    says: 'The 2 files have 11 blocks, and the datanodes store 3,972 MB.',
  },
])('a released link says: $says', ({ form, query, typed, says }) => {
  const { state, errors } = form.codec.parse(query)
  expect([state.typed, errors]).toEqual([typed, []])
  const { headline } = form.solve(state).problem.worked
  expect(sentenceToText(parseProblemHeadline(headline)).replaceAll('\u00a0', ' ')).toBe(says)
  expect(form.codec.parse(form.codec.format(state))).toEqual({ state, errors: [] })
})

test.each([
  ['', 4, 8, 600, 3],
  ['file=300MB&block=128MB', 3, 44, 900, 3],
  ['racks=1', 4, 8, 400, 2],
  ['datanodes=1&replication=5', 4, 8, 600, 3],
  ['racks=2&writer=w1', 4, 8, 600, 3],
  ['fileCount=30&file=70', 2, 6, 210, 3],
  ['file=1GB&otherFiles=2+%C3%97+5+MB', 16, 64, 3072, 3],
])('the HDFS state "%s" keeps its results', (query, blockCount, lastBlock_mb, storage_mb, replicasPerBlock) => {
  expect(computeOwnValuesResults(hdfs, query)).toEqual({ blockCount, lastBlock_mb, storage_mb, replicasPerBlock })
})

test.each([
  ['', 2, 6, 'ABDCBBDA'],
  ['keys=5,31,32', 2, 3, 'ADD'],
  ['keys=21,500', 0, 2, 'BA'],
  ['question=owners', 0, 0, 'ABCCBBCA'],
  ['question=remove', 2, 5, 'BBCCBBCB'],
  ['question=remove&removed=Z', 0, 0, 'ABCCBBCA'],
  ['servers=A:15;D:50', 0, 0, 'ADDDAAAA'],
  ['servers=A:15;B:35', 0, 0, 'ABBAAAAA'],
  ['size=128&added=7,60', 0, 0, 'ABCCBBCA'],
  ['question=add&servers=X:1,20;Y:40&keys=5,30&size=50', 0, 0, 'XY'],
])('the hashing state "%s" keeps its results', (query, onRing, byModulo, servers) => {
  expect(computeOwnValuesResults(hashing, query)).toMatchObject({
    ring: { moved: onRing },
    modulo: { moved: byModulo },
    keys: servers.split('').map((server) => ({ server })),
  })
})
