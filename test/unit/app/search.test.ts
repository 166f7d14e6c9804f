import { entries } from 'virtual:search-index'
import { describe, expect, test } from 'vitest'
import { listCommands } from '../../../src/app/commands/listCommands.ts'
import { findScreenOfPath, parseLectureName } from '../../../src/app/lecture/routing/screenPaths.ts'
import { createSearch } from '../../../src/app/search/createSearch.ts'
import { listStems } from '../../../src/app/search/searchTerms.ts'
import { readLectureScreenPath } from '../../../src/loading/readLectureScreenPath.ts'
import { LECTURE_AND_CHAPTER_IDS, publicLecture } from '../../support/lectures.ts'

const searchWith = (context = {}) =>
  createSearch({ commands: listCommands(), currentTopic: undefined, hasSeenQuestion: () => false, ...context })

const placeOf = ({ entry, id }) => (entry ? Object.values(entry.target).join('#') : id)

describe('a fitting result is among the first three', () => {
  test.each([
    ['why w+r>n', 'chapter-quorums/study/the-rule'],
    ['why W+R > N+1', 'quorum-lost-copy-overlap'],
    ['master crash', 'chapter-mesos/study/the-master-crashes'],
    ['master dies', 'chapter-mapreduce/study/the-master-crashes'],
    ['what happens if the namenode dies', 'without-the-namenode'],
    ['stabilise', 'stabilization-step-by-step'],
    ['CAP theorem', 'study/the-cap-theorem'],
    ['why log n hops', 'chapter-chord/study/larger-rings'],
    ['two joins at once', 'two-joins-at-once'],
    ['difference between combiner and reducer', 'the-rule-for-combiners'],
    ['sandbox', 'chord-build'],
    ['build my own ring', 'chord-build'],
    ['mesos live system', 'mesos/live'],
    ['hdfs live', 'mapreduce/hdfs-live'],
    ['straggler', 'mapreduce-slow-worker'],
    ['slave', 'agent'],
    ['fingr table', 'chord-fingers-80'],
    ['stale fingers after a join', 'chord-join-50-fingers'],
    ['finger table exercise', 'practice/chord-fingers'],
    ['how do I calculate dominant share', 'chapter-mesos/study/the-larger-share'],
    ['why are hdfs blocks so big', 'huge-blocks'],
    ['rack awareness', 'the-placement-rule'],
    ['old value after write', 'quorum-stale-read'],
    ['hash mod n problem', 'study/adding-a-node'],
    ['what is a barrier', 'barrier'],
    ['slide 29', 'chord-fingers-80'],
    ['export to powerpoint', 'export#export-a'],
    ['grade homework', 'grade-hand-ins'],
    ['sloppy', 'quorum-sloppy'],
    ['Merkle', 'quorum-merkle'],
    ['read repair', 'quorum-read-repair'],
    ['slide 20', 'chord-join-50'],
    ['new raft scenario', 'new-raft'],
    ['HDFS', 'topics/hdfs'],
    ['lineariz', 'linearizable'],
    ['replicatoin factor', 'replication factor'],
  ])('%s', (query, place) => {
    const places = searchWith()(query).results.slice(0, 3).map(placeOf)
    expect(places).toContainEqual(expect.stringContaining(place))
  })
})

test.each([
  ['R + W > N', 'w+r>n'],
  ['W + R <= N', 'w+r ≤ n'],
  ['neighbours stabilising', 'neighbor stabilization'],
  ['why do the name nodes crash?', 'namenode crashes'],
])('“%s” has the same terms as “%s”', (a, b) => {
  expect(listStems(a)).toEqual(listStems(b))
})

test.each([
  ['node 50 joins', ['chord-join-50', 'study/stabilization-step-by-step', 'screen/node-50-joins']],
  ['successor lists', ['chord-successor-lists', 'study/successor-lists', 'screen/successor-lists']],
  ['resource offers', ['mesos-two-frameworks', 'study/a-resource-offer', 'screen/resource-offers']],
  ['scale out', ['mapreduce/scale-out', 'study/one-machine-is-too-slow', 'screen/scale-out']],
])('“%s” has one result for the content that a lesson, a chapter and a lecture share', (query, places) => {
  const isShared = (result) => places.some((place) => placeOf(result).endsWith(place))
  expect(entries.filter((entry) => isShared({ entry }))).toHaveLength(3)
  expect(searchWith()(query).results.filter(isShared)).toHaveLength(1)
})

test('no lesson or page hides another lesson or page', () => {
  const lessons = entries.filter(({ kind }) => kind !== 'chapter' && kind !== 'lecture')
  const groups = [...Map.groupBy(lessons, ({ content }) => content).values()]
  const titles = groups.map((group) => new Set(group.map(({ title }) => title)))
  expect(titles.filter(({ size }) => size > 1)).toEqual([])
})

test('the current topic comes first', () => {
  const topicOfFirst = (currentTopic) => searchWith({ currentTopic })('master crash').results[0].entry.topic
  expect(['mesos', 'mapreduce'].map(topicOfFirst)).toEqual(['mesos', 'mapreduce'])
})

test('without a match, the search suggests topics', () => {
  const { results, nearestTopics } = searchWith()('kubernetes helm ingress istio envoy sidecar lineage')
  expect([results, nearestTopics[0].id]).toEqual([[], 'spark'])
})

test('a screen after a question is shown only once the student has seen that question', () => {
  const [unseen, seen] = [false, true].map((isSeen) => ({ hasSeenQuestion: () => isSeen }))
  const guarded = entries.flatMap((entry) =>
    entry.passages.filter(({ follows }) => follows).map((passage) => [entry, passage]),
  )
  expect(guarded.length).toBeGreaterThan(50)
  const findSentences = (search) =>
    guarded.map(([entry, { text }]) => search(text).results.find((result) => result.entry === entry)?.sentence)
  const isRevealed = (sentence, i) => sentence !== undefined && guarded[i][1].text.includes(sentence)
  expect(findSentences(searchWith(unseen)).filter(isRevealed)).toEqual([])
  expect(findSentences(searchWith(seen)).filter(isRevealed).length).toBeGreaterThan(0.9 * guarded.length)
})

test('every result in a lecture or a chapter names a screen that exists', async () => {
  const paths = entries
    .filter(({ kind }) => kind === 'chapter' || kind === 'lecture')
    .flatMap(({ target, passages }) => [target, ...passages.flatMap((passage) => passage.target ?? [])])
    .map(({ path }) => path)
  const lectures = new Map(await Promise.all(LECTURE_AND_CHAPTER_IDS.map(async (id) => [id, await publicLecture(id)])))
  const isMissing = (path) => {
    const name = parseLectureName(path)
    const lecture = lectures.get(name)
    return findScreenOfPath(lecture, readLectureScreenPath(path, name, lecture)) === undefined
  }
  expect(paths.length).toBeGreaterThan(400)
  expect(paths.filter(isMissing)).toEqual([])
})
