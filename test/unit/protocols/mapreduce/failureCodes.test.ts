import { expect, test } from 'vitest'
import { decodeFailure, encodeFailure } from '../../../../src/protocols/mapreduce/text/failureCodes.ts'
import { formatJobFailure } from '../../../../src/protocols/mapreduce/text/failures.ts'

const file = 'a b.txt'
const stopped = (line, limit) => ({ kind: 'functionStopped', name: 'map', line, limit })

// These codes were released in c050a76. They are part of a run's hash, so they must never be reworded.
test.each([
  ['the input is not in HDFS', { kind: 'inputMissing' }],
  ['no worker is left', { kind: 'noWorkers' }],
  ['its output cannot be fetched', { kind: 'outputUnavailable' }],
  ['there is no file a b.txt', { kind: 'noSuchFile', file }],
  ['there is a file a b.txt already', { kind: 'fileExists', file }],
  ['no live datanode has the last block of a b.txt', { kind: 'lastBlockUnavailable', file }],
  ['no live datanode has block 2 of a b.txt', { kind: 'blockUnavailable', file, index: 2 }],
  ['block 0 of a b.txt cannot be read', { kind: 'blockUnreadable', file, index: 0 }],
  ['no datanode takes block 1 of a b.txt', { kind: 'noDatanode', file, index: 1 }],
  ['namenode does not answer', { kind: 'noAnswer', node: 'namenode' }],
  ['master was down', { kind: 'crashed', node: 'master' }],
  ['namenode has not heard of it for too long', { kind: 'leaseExpired' }],
  ['it has been tried 4 times', { kind: 'tooManyTries' }],
  ['map, from line 1 on: stopped, because it does not come to an end', stopped(1, 'steps')],
  ['map, line 2: stopped, because it takes too much memory', stopped(2, 'memory')],
  ['map, line 3: stopped, because it calls itself without end', stopped(3, 'stack')],
  ['map: stopped, because it takes too long', stopped(null, 'time')],
  [
    'reduce, line 2: no worker is left\n{file}',
    { kind: 'functionThrew', name: 'reduce', line: 2, message: 'no worker is left\n{file}' },
  ],
])('%j round-trips as a failure code, both alone and as the cause of a failed task', (code, failure) => {
  const taskFailed = { kind: 'taskFailed', task: 'm10', times: 4, cause: failure }
  expect(encodeFailure(failure)).toBe(code)
  expect(decodeFailure(code)).toEqual(failure)
  expect(encodeFailure(taskFailed)).toBe(`m10 failed 4 times: ${code}`)
  expect(decodeFailure(encodeFailure(taskFailed))).toEqual(taskFailed)
  expect(formatJobFailure(failure)).toMatchSnapshot()
})
