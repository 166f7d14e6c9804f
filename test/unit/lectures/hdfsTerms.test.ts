// The terms of the GFS and HDFS slides of Extreme Computing, "Introduction to Cloud Computing and MapReduce" (Edinburgh,
// 2016), and the standard terms that those slides omit.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const ON_SLIDES = [
  'namenode',
  'datanode',
  'block',
  'chunk',
  'GFS',
  'metadata',
  'namespace',
  'permission',
  'block ID',
  'location',
  're-replication',
  'rebalancing',
  'garbage collection',
  'append',
  'jobtracker',
  'tasktracker',
  'slave node',
  'Linux file system',
]
const STANDARD = [
  'replica',
  'replication factor',
  'rack',
  'pipeline',
  'heartbeat',
  'record append',
  'lease',
  'primary',
  'at least once',
  'data locality',
]

test('the headlines of HDFS use the terms of the lecture', () => {
  const text = readdirSync('public/scenarios')
    .filter((file) => file.startsWith('mapreduce-hdfs-'))
    .flatMap((file) => JSON.parse(readFileSync(`public/scenarios/${file}`, 'utf8')).beats ?? [])
    .map(({ claim }) => claim.replaceAll('*', '').toLowerCase())
    .join(' ')
  expect([...ON_SLIDES, ...STANDARD].filter((term) => !text.includes(term.toLowerCase()))).toEqual([])
})
