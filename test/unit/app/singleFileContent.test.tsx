import { readFileSync } from 'node:fs'
import { fireEvent, render } from '@testing-library/react'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { readHtmlFile } from '../../../src/app/standalone/readHtmlFile.ts'
import { formatSingleFileHtml, withContent } from '../../../src/app/standalone/singleFileHtml.ts'
import type { LectureDocument } from '../../../src/engine/lecture/lecture.ts'
import { readHandIn } from '../../../src/loading/readHandIn.ts'

const downloads = vi.hoisted((): string[] => [])
vi.mock('../../../src/ui/dom/download.ts', () => ({
  downloadFile: (_name: string, _type: string, text: string) => downloads.push(text),
}))

const APP = formatSingleFileHtml({ policy: '', icon: '', style: '', app: '', loader: '', licenses: '' })
const ON_DISK = 'file:///home/ada/course.html'

const createLecture = (title: string, notes: object = { notes: 'Secret' }) => ({
  schema: 'clusterscope-lecture/1',
  title,
  sections: [
    {
      title: 'Basics',
      stops: ['Start', 'End'].map((stop) => ({ title: stop, text: true, beats: [{ claim: stop, ...notes }] })),
    },
  ],
})

/** Loads the app's modules again, as a page of the single file at `url` does. */
async function openSingleFile(url: string, lecture?: unknown) {
  vi.resetModules()
  vi.stubEnv('IS_SINGLE_FILE', 'true')
  vi.stubGlobal('location', new URL(url))
  vi.stubGlobal(
    'fetch',
    async (path: URL | string) =>
      new Response(readFileSync(`public/${String(path).split('/').slice(-2).join('/')}`, 'utf8')),
  )
  document.body.innerHTML = '<script id="lecture" type="application/json"></script>'
  document.body.firstElementChild?.append(lecture === undefined ? '' : JSON.stringify(lecture))
  const { loadLectureOfFile } = await import('../../../src/app/lecture/lectureOfFile.ts')
  const { useNotices } = await import('../../../src/store/notices.ts')
  return {
    loaded: (await loadLectureOfFile()) as LectureDocument,
    copy: vi.spyOn(navigator.clipboard, 'writeText').mockReset().mockResolvedValue(),
    async acceptOfferedFile() {
      useNotices.getState().notices.at(-1)?.action?.run()
      await vi.waitUntil(() => downloads.length > 0, 30_000)
      return downloads.pop() ?? ''
    },
  }
}

afterEach(() => {
  vi.unstubAllEnvs()
  vi.unstubAllGlobals()
  sessionStorage.clear()
})

test('an invalid lecture inside the file is refused with its errors', async () => {
  const { loaded } = await openSingleFile(ON_DISK, { ...createLecture('Clocks'), sections: 7 })
  expect(loaded).toMatchObject({ lines: [expect.stringContaining('sections')] })
})

test('from the disk, the link to a page is replaced by a file without the old lecture or the local path', async () => {
  const { copy, acceptOfferedFile } = await openSingleFile(`${ON_DISK}#/topics/chord`, createLecture('Clocks'))
  await (await import('../../../src/app/routing/shareLinks.ts')).copyPageLink('this page')
  const html = await acceptOfferedFile()
  expect(readHtmlFile(html)).toEqual({ path: '/topics/chord' })
  expect(html).not.toMatch(/Clocks|\/ada\//)
  expect(copy).not.toHaveBeenCalled()
})

test.each([ON_DISK, 'https://example.org/week.html'])(
  'at %s, the link to a lecture with speaker notes is replaced by a file without them',
  async (url) => {
    const { loaded, acceptOfferedFile } = await openSingleFile(url, createLecture('Clocks </script>'))
    ;(await import('../../../src/app/lecture/routing/lectureLink.ts')).copyLectureLink(loaded, '/study/end')
    const html = await acceptOfferedFile()
    expect(JSON.parse((readHtmlFile(html) as { json: string }).json)).toMatchObject({ title: 'Clocks </script>' })
    expect(html).toContain('"/lecture/~file/study/end"')
    expect(html).not.toContain('Secret')
  },
)

test('on a server, the link to the lecture of a file is short and keeps the query', async () => {
  const url = 'https://example.org/files/week.html?id=7'
  const { loaded, copy } = await openSingleFile(url, createLecture('Clocks', {}))
  ;(await import('../../../src/app/lecture/routing/lectureLink.ts')).copyLectureLink(loaded)
  expect(copy).toHaveBeenCalledWith(`${url}#/lecture/~file`)
})

test('a copy of the app keeps the parameters of a course platform, even if they have our names', async () => {
  await openSingleFile('https://example.org/week.html?id=7&embed=1&preview=capture&follow=a')
  const { formatAppUrl } = await import('../../../src/app/routing/appCopy.ts')
  expect(formatAppUrl('speaker=b')).toBe('https://example.org/week.html?id=7&embed=1&speaker=b')
})

test('a link to the manual does not replace the app, and a blocked tab is reported', async () => {
  await openSingleFile(ON_DISK)
  const open = vi.spyOn(window, 'open').mockReturnValue(null)
  const listen = vi.spyOn(globalThis, 'addEventListener')
  ;(await import('../../../src/app/standalone/openManualLinksInNewTabs.ts')).openManualLinksInNewTabs()
  const [type, listener] = listen.mock.lastCall
  onTestFinished(() => removeEventListener(type, listener))
  const isFollowed = fireEvent.click(render(<a href="#manual/tutorial">Tutorial</a>).getByRole('link'))
  expect(isFollowed).toBe(false)
  expect(open).toHaveBeenCalledWith('#manual/tutorial')
  const { useNotices } = await import('../../../src/store/notices.ts')
  expect(useNotices.getState().notices).toMatchObject([{ kind: 'error' }])
})

test('the error page does not show the local path', async () => {
  await openSingleFile(`${ON_DISK}#/teach`)
  const { ErrorBoundary } = await import('../../../src/app/shell/ErrorBoundary.tsx')
  const Failing = () => {
    throw Object.assign(new Error('Failed'), { stack: `render@${ON_DISK}:1:2` })
  }
  const { container } = render(
    <ErrorBoundary>
      <Failing />
    </ErrorBoundary>,
  )
  vi.mocked(console.error).mockClear()
  expect(container.textContent).toContain('clusterscope.html#/teach')
  expect(container.textContent).not.toContain('/ada/')
})

test('a tab continues a lecture only in the file that contains it', async () => {
  const readPosition = async (title: string) => {
    await openSingleFile(ON_DISK, createLecture(title))
    return (await (await import('../../../src/app/lecture/lectureStorage.ts')).readStoredLecture())?.screen
  }
  const { loaded } = await openSingleFile(ON_DISK, createLecture('Clocks'))
  const screen = { section: 0, stop: 1, keyStep: 0 }
  const { useLecture } = await import('../../../src/app/lecture/lectureStore.ts')
  useLecture.setState({ id: 'lecture/~file', lecture: loaded, screen })
  ;(await import('../../../src/app/lecture/lectureStorage.ts')).saveLecturePosition()
  expect(await readPosition('Clocks')).toEqual(screen)
  expect(await readPosition('Locks')).toBeUndefined()
})

test('two files whose lectures have the same stops do not share progress', async () => {
  const { loaded: clocks } = await openSingleFile(ON_DISK, createLecture('Clocks'))
  const { loaded: locks } = await openSingleFile(ON_DISK, createLecture('Locks'))
  const { updateLectureStudyProgress } = await import('../../../src/app/progress/lectureProgress.ts')
  const { readLectureProgress } = await import('../../../src/app/lecture/study/recordStudy.ts')
  updateLectureStudyProgress({ isBuiltIn: false, lecture: clocks }, () => ({ current: 'end', finished: ['start'] }))
  expect(readLectureProgress('lecture/~file', clocks)?.finished).toEqual(['start'])
  expect(readLectureProgress('lecture/~file', locks)).toBeUndefined()
})

test.each([
  ['an exported run', withContent(APP, 'run', '', { scenario: { lab: 'chord' } }), { json: '{"lab":"chord"}' }],
  ['a run of an earlier release', '<script type="application/json" id="run">{"scenario":{}}</script>', { json: '{}' }],
  ['a damaged run', '<script type="application/json" id="run">{"scen', { refusal: expect.stringContaining('damaged') }],
  ['the app alone', APP, { refusal: expect.stringContaining('itself') }],
  ['slides', '<script type="application/json" id="screens">[]', { refusal: expect.stringContaining('presentation') }],
  ['any other page', '<!doctype html><p>Words to count</p>', undefined],
])('a dropped HTML file is recognized: %s', (_, html, content) => {
  expect(readHtmlFile(html)).toEqual(content)
})

test('the grader explains that the HTML file is not a hand-in', () => {
  expect(readHandIn(APP)).toMatchObject({ ok: false, reason: expect.stringContaining('web page') })
})
