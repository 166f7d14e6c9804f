/** @module-tag slow */
import '../../support/loadApp.ts'
import { fireEvent, render, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { downloadScenario, formatFileName } from '../../../src/app/routing/downloadScenario.ts'
import { FileDropZone } from '../../../src/app/routing/FileDropZone.tsx'
import { openFirstFile } from '../../../src/app/routing/scenarioFiles.ts'
import { useNotices } from '../../../src/store/notices.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { dismissAllNotices, noticeTitles, opened, scenarioOf, scenarioText } from './testLab.ts'

const lookup = new File([scenarioText('chord-lookup-37')], 'lookup.json')
const lastNotice = () => useNotices.getState().notices.at(-1)
const noticeText = () => [lastNotice().title, ...lastNotice().lines]
const dropTarget = () => document.querySelector('p')

beforeEach(async () => {
  dismissAllNotices()
  await mainSession.getState().open(scenarioOf('chord-join-50'), { builtIn: 'chord-join-50' }, { cursor: 5 })
})

function drag(type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', files: readonly File[], types = ['Files']) {
  return !fireEvent(
    document.body,
    Object.assign(new Event(type, { bubbles: true, cancelable: true }), { dataTransfer: { types, files } }),
  )
}

describe('drag and drop', () => {
  test('a dragged file shows a drop target, and opens when it is dropped', async () => {
    render(<FileDropZone />)
    expect(drag('dragenter', [])).toBe(true)
    expect(drag('dragover', [])).toBe(true)
    expect(dropTarget()).toBeVisible()
    expect(dropTarget()?.textContent).toMatchInlineSnapshot(
      `"Drop slides (PDF), a scenario or lecture file, a protocol (.js), a Python job, a history to check, or a text file for word count"`,
    )
    drag('dragenter', [])
    drag('dragleave', [])
    expect(dropTarget()).toBeVisible()
    expect(drag('drop', [lookup])).toBe(true)
    expect(dropTarget()).toBeNull()
    await waitFor(() => expect(opened().scenario).toEqual(scenarioOf('chord-lookup-37')))
    expect(opened().source).toEqual({ builtIn: undefined })
    expect(noticeTitles()).toEqual([])
  })

  test('dragged text is ignored', () => {
    render(<FileDropZone />)
    expect(drag('dragenter', [], ['text/plain'])).toBe(false)
    expect(drag('drop', [], ['text/plain'])).toBe(false)
    expect(dropTarget()).toBeNull()
  })
})

test('a file can be chosen through the hidden input, which is then reset so that the same file can be chosen again', async () => {
  const { container } = render(<FileDropZone />)
  const input = container.querySelector('input') as HTMLInputElement
  await userEvent.upload(input, lookup)
  await waitFor(() => expect(opened().scenario.title).toBe(scenarioOf('chord-lookup-37').title))
  expect(input.value).toBe('')
})

describe('opening an unusable file keeps the current run', () => {
  const openAndExpectUnchanged = async (...files: File[]) => {
    const before = opened()
    await openFirstFile(files)
    expect(opened()).toBe(before)
    return lastNotice()
  }

  test('a file that is too large is rejected without being read', async () => {
    const big = new File([], 'big.json')
    Object.defineProperty(big, 'size', { value: 70_000_000 })
    const read = vi.spyOn(big, 'arrayBuffer')
    expect(await openAndExpectUnchanged(big)).toMatchObject({
      kind: 'error',
      title: expect.stringContaining('big.json'),
      lines: expect.arrayContaining([expect.stringMatching(/70 MB.*64 MB/)]),
    })
    expect(noticeText()).toMatchInlineSnapshot(`
      [
        "Could not open big.json",
        "big.json is 70 MB, but the limit is 64 MB.",
        "Choose a scenario file (such as join.json), a lecture file, slides as a PDF, a text file, or a history of reads and writes.",
      ]
    `)
    expect(read).not.toHaveBeenCalled()
  })

  test('invalid JSON is reported with its line and column', async () => {
    const notice = await openAndExpectUnchanged(new File(['{"schema": oops}'], 'a.json'))
    expect(notice).toMatchObject({ kind: 'error', title: expect.stringContaining('a.json') })
    expect(notice?.lines[0].match(/\d+/g)).toEqual(['1', '12'])
    expect(noticeText()).toMatchInlineSnapshot(`
      [
        "Could not open a.json",
        "invalid JSON: line 1, column 12: unexpected "oops". Put field names and text in double quotes.",
      ]
    `)
  })

  test('each validation error is reported on its own line, with its path', async () => {
    const document = {
      ...scenarioOf('chord-join-50'),
      seed: -1,
      actions: [{ do: 'join', node: 99, via: 15 }],
    }
    const notice = await openAndExpectUnchanged(new File([JSON.stringify(document)], 'a.json'))
    expect(notice?.lines).toEqual([
      expect.stringMatching(/^seed: /),
      expect.stringMatching(/^actions\[0\]\.node: .*\b0\b.*\b63.*99/),
    ])
    expect(notice?.lines).toMatchInlineSnapshot(`
      [
        "seed: expected an integer from 0 to 9007199254740991, got -1",
        "actions[0].node: expected an identifier from 0 to 63, got 99",
      ]
    `)
  })

  test('an unreadable file is reported', async () => {
    const folder = new File([], 'folder')
    vi.spyOn(folder, 'arrayBuffer').mockRejectedValue(new DOMException('', 'NotFoundError'))
    expect(await openAndExpectUnchanged(folder)).toMatchObject({
      kind: 'error',
      title: expect.stringContaining('folder'),
    })
    expect(noticeText()).toMatchInlineSnapshot(`
      [
        "Could not open folder",
        "The browser could not read the file. It may be a folder, or it may have been moved.",
        "Choose a scenario file (such as join.json), a lecture file, slides as a PDF, a text file, or a history of reads and writes.",
      ]
    `)
  })

  test.each([
    ['an image', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe])],
    ['binary data with zero bytes', new Uint8Array([65, 0, 66])],
    ['Windows-1252', new Uint8Array([0xe9, 32, 0xe8, 10])],
    ['empty', new Uint8Array()],
  ])('a file that is neither a scenario nor text is reported: %s', async (_, bytes) => {
    const found = await openAndExpectUnchanged(new File([bytes], 'photo.png'))
    expect(found).toMatchObject({
      kind: 'error',
      title: expect.stringContaining('photo.png'),
      lines: [expect.any(String), expect.any(String)],
    })
    expect(noticeText()).toMatchSnapshot()
  })

  test('the error disappears when the next file opens', async () => {
    await openAndExpectUnchanged(new File([], 'empty.txt'))
    await openFirstFile([lookup])
    expect(noticeTitles()).toEqual([])
  })

  test('an empty selection shows no error', async () => {
    expect(await openAndExpectUnchanged()).toBeUndefined()
  })
})

test('a text file opens in the MapReduce lab', async () => {
  await openFirstFile([new File(['to be or\nnot to be\n'], 'hamlet.txt', { type: 'text/plain' })])
  expect(opened().scenario.lab).toBe('mapreduce')
  expect(JSON.stringify(opened().scenario.config)).toContain('not to be')
})

test('a text that quotes a scenario or a lecture is a text', async () => {
  const text = '{"schema": "clusterscope/1"} is a scenario, and\n{"schema": "clusterscope-lecture/1"} is a lecture.\n'
  await openFirstFile([new File([text], 'notes.txt')])
  expect(opened().scenario.config).toMatchObject({ input: { text } })
})

test('a UTF-16 file with a byte order mark opens without a notice', async () => {
  await openFirstFile([new File([new Uint8Array([0xff, 0xfe, 0xe9, 0, 10, 0])], 'win.txt')])
  expect(opened().scenario.config).toMatchObject({ input: { text: 'é\n' } })
  expect(noticeTitles()).toEqual([])
})

test('a text that is too long to step through opens on the word count result page', async () => {
  const before = opened()
  await openFirstFile([new File(['to be or '.repeat(1_000_000)], 'long.txt')])
  expect(opened()).toBe(before)
  expect(noticeTitles()).toEqual([])
  expect(location.hash).toMatch(/^#\/mapreduce\/result\/kept-\d+$/)
})

test('if several files are given, the first opens and a notice lists the others', async () => {
  await openFirstFile([lookup, new File([], 'b.json'), new File([], 'c.json')])
  expect(opened().scenario.title).toBe(scenarioOf('chord-lookup-37').title)
  expect(lastNotice()).toMatchObject({
    kind: 'info',
    title: expect.stringContaining('lookup.json'),
    lines: [expect.stringMatching(/b\.json.*c\.json/)],
  })
  expect(noticeText()).toMatchInlineSnapshot(`
    [
      "Opened lookup.json",
      "You can open only one file at a time. These files were ignored: b.json, c.json.",
    ]
  `)
})

test('a user action whose event no longer occurs stays at its step, with a notice', async () => {
  const document = JSON.parse(scenarioText('chord-join-50'))
  const crash = (at_event) => ({ do: 'crash', node: 4, at_step: 9, at_event })
  const fileWith = (action) =>
    new File([JSON.stringify({ ...document, actions: [...document.actions, action] })], 'mine.json')
  await openFirstFile([fileWith(crash('join 50>8'))])
  expect(lastNotice()?.lines).toEqual([expect.stringMatching(/\b9\b/)])
  expect(opened().scenario.actions.at(-1)).toMatchObject({ do: 'crash', at_step: 9 })
  expect(noticeText()).toMatchInlineSnapshot(`
    [
      "Could not reproduce the saved run exactly",
      "The action at step 9 was saved after an event that no longer occurs, so its effect may differ.",
    ]
  `)
  dismissAllNotices()
  await openFirstFile([fileWith(crash('join @50'))])
  expect(noticeTitles()).toEqual([])
})

test('an export contains the branch’s user actions, and importing it gives the same scenario', async () => {
  mainSession.getState().act({ do: 'crash', node: 58 })
  const exported = opened().tree.branch(opened().branch).scenario
  expect(exported.actions.at(-1)).toMatchObject({ do: 'crash', node: 58, at_step: 5, at_event: 'join 32>35' })
  const steps = opened().length

  let blob: Blob | undefined
  const create = vi.spyOn(URL, 'createObjectURL').mockImplementation((given) => {
    blob = given as Blob
    return 'blob:x'
  })
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    expect(this.download).toBe(formatFileName(exported.title))
  })
  downloadScenario()
  expect(click).toHaveBeenCalledOnce()
  create.mockRestore()

  await openFirstFile([new File([blob as Blob], 'join-50.json')])
  expect(noticeTitles()).toEqual([])
  expect(opened().scenario).toEqual(exported)
  expect(opened().length).toBe(steps)
})

test.each([
  ['join(50)', 'join-50.json'],
  ['Größe: 3 Knoten!', 'größe-3-knoten.json'],
  ['../..', 'scenario.json'],
  ['', 'scenario.json'],
  ['x'.repeat(120), `${'x'.repeat(60)}.json`],
])('the title %j gives the file name %s', (title, name) => {
  expect(formatFileName(title)).toBe(name)
})
