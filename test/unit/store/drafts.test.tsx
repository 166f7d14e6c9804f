import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import {
  createProtocolDraft,
  deleteProtocolDraft,
  listProtocolDrafts,
  saveProtocolDraft,
} from '../../../src/labs/custom/editor/protocolDrafts.ts'
import { loadJobDraftStore } from '../../../src/labs/mapreduce/functions/jobDraftStorage.ts'
import { sparkProgramDraftStore } from '../../../src/labs/spark/editor/sparkProgramDraftStore.ts'
import { readExampleSource } from '../../../src/protocols/custom/examples.ts'
import { DraftStore, unsavedDrafts } from '../../../src/store/drafts/DraftStore.ts'
import releasedExamples from '../../released/exampleProtocols.json' with { type: 'json' }

const input = (length: number) => [{ name: 'a', text: 'a'.repeat(length) }]
const jobWithMap = (map: string) => ({ jobs: [{ map, reduce: 'r' }] })
const reload = () => unsavedDrafts.clear()

/** Replaces the storage with one that refuses values of more than `maxLength` characters. */
function limitStorage(maxLength: number, values: Record<string, string> = {}): void {
  const methods = {
    get length() {
      return Object.keys(values).length
    },
    key: (index: number) => Object.keys(values)[index] ?? null,
    getItem: (key: string) => values[key] ?? null,
    removeItem: (key: string) => delete values[key],
    setItem(key: string, text: string) {
      if (text.length > maxLength) throw new DOMException('full', 'QuotaExceededError')
      values[key] = text
    },
  }
  vi.stubGlobal('localStorage', Object.setPrototypeOf(values, methods))
}

beforeEach(() => {
  localStorage.clear()
  reload()
})
afterEach(() => vi.unstubAllGlobals())

test('a blocked storage keeps a draft until the page closes, and the page asks before it closes', () => {
  const store = new DraftStore('test.', String, () => {
    throw new DOMException('blocked', 'SecurityError')
  })
  const isUnloadPrevented = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }))
  expect(store.write('a', 'text')).toBe(false)
  expect([store.read('a'), store.listIds(), isUnloadPrevented()]).toEqual(['text', ['a'], true])
  store.delete('a')
  expect([store.read('a'), isUnloadPrevented()]).toEqual([undefined, false])
})

test('Undo restores a deleted protocol draft, but not over a newer text from another tab', () => {
  const draft = createProtocolDraft({ example: '', title: '', text: 'old', runSource: '', runPath: '/custom/a' })
  saveProtocolDraft(draft)
  deleteProtocolDraft(draft.id)()
  expect(listProtocolDrafts()).toEqual([draft])
  const undo = deleteProtocolDraft(draft.id)
  saveProtocolDraft({ ...draft, text: 'new' })
  undo()
  expect(listProtocolDrafts()).toMatchObject([{ text: 'new' }])
})

test('a large input survives a reload with the latest code', () => {
  const first = { program: 'first', files: input(260_000) }
  sparkProgramDraftStore.write('id', first)
  sparkProgramDraftStore.write('id', { ...first, program: 'latest' }, first)
  reload()
  expect(sparkProgramDraftStore.read('id')).toEqual({ program: 'latest', files: first.files })
  expect(sparkProgramDraftStore.findUnsavedPart('id')).toBeUndefined()
})

test('if the input does not fit, the code survives, no older input returns, and the loss is reported', () => {
  limitStorage(200_000)
  sparkProgramDraftStore.write('id', { program: 'first', files: input(150_000) })
  const latest = { program: 'latest', files: input(260_000) }
  sparkProgramDraftStore.write('id', latest)
  expect([sparkProgramDraftStore.read('id'), sparkProgramDraftStore.findUnsavedPart('id')]).toEqual([latest, 'input'])
  reload()
  expect([sparkProgramDraftStore.read('id'), sparkProgramDraftStore.findUnsavedPart('id')]).toEqual([
    { program: 'latest' },
    'lostInput',
  ])
})

test('no earlier draft is dropped to make room for a new one', () => {
  for (let n = 0; n <= 20; n++) sparkProgramDraftStore.keepAsEarlier({ program: `${n}` }, n)
  sparkProgramDraftStore.keepAsEarlier({ program: 'mine' })
  const programs = sparkProgramDraftStore.listEarlier().map(({ draft }) => draft.program)
  expect([programs.length, programs[0], programs.at(-1)]).toEqual([22, 'mine', '0'])
})

test('a full storage does not lose an earlier draft that is added again', () => {
  const values = {}
  limitStorage(100, values)
  sparkProgramDraftStore.keepAsEarlier({ program: 'mine' }, 1)
  limitStorage(0, values)
  sparkProgramDraftStore.keepAsEarlier({ program: 'mine' }, 2)
  reload()
  expect(sparkProgramDraftStore.listEarlier()).toEqual([{ savedAt: new Date(1), draft: { program: 'mine' } }])
})

describe('drafts of earlier releases', () => {
  const jobList = JSON.stringify([
    ['damaged', { jobs: [] }],
    ['["wordcount",false]', { ...jobWithMap('current'), files: input(3) }],
    ['earlier 1700000000000', jobWithMap('earlier')],
  ])

  test.each([Number.POSITIVE_INFINITY, 0])('job drafts open, with a storage that accepts %d characters', (limit) => {
    limitStorage(limit, { 'clusterscope.jobDrafts': jobList })
    loadJobDraftStore()
    reload()
    const drafts = loadJobDraftStore()
    expect(drafts.read('damaged')).toBeUndefined()
    expect(drafts.read('["wordcount",false]')).toEqual({ ...jobWithMap('current'), files: input(3) })
    expect(drafts.listEarlier()).toEqual([{ savedAt: new Date(1700000000000), draft: jobWithMap('earlier') }])
  })

  test('a Spark draft opens with its large input', () => {
    const draft = { program: 'edited', files: input(260_000) }
    localStorage.setItem('clusterscope.sparkDraft.original', JSON.stringify(draft))
    expect(sparkProgramDraftStore.read('original')).toEqual(draft)
  })

  test('a protocol draft opens, and a damaged one is ignored', () => {
    const fields = { id: '1-2', example: '', title: 'T', text: 'b', runSource: 'a', runPath: '/custom/custom-new' }
    const draft = { ...fields, isSetAside: false, savedAt_ms: 1 }
    localStorage.setItem('clusterscope.protocolDraft.1-2', JSON.stringify(draft))
    localStorage.setItem('clusterscope.protocolDraft.3-4', '{')
    expect(listProtocolDrafts()).toEqual([draft])
  })

  test('a draft of a released example gets today’s code, like the run beside which it is shown', () => {
    const [released, current] = [releasedExamples['paxos.js'], readExampleSource({ file: 'paxos.js' })]
    for (const [text, expected] of [
      [released, current],
      ['edited', 'edited'],
    ]) {
      const fields = {
        id: '1-2',
        example: '',
        title: 'T',
        runPath: '/custom/custom-new',
        isSetAside: false,
        savedAt_ms: 1,
      }
      localStorage.setItem('clusterscope.protocolDraft.1-2', JSON.stringify({ ...fields, text, runSource: released }))
      expect(listProtocolDrafts()).toEqual([{ ...fields, text: expected, runSource: current }])
    }
  })
})
