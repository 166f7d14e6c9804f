/** @module-tag slow */
import '../../support/loadApp.ts'
import { act, render, renderHook, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { isRunActive } from '../../../src/app/commands/appCommand.ts'
import { getCurrentLink } from '../../../src/app/routing/currentLink.ts'
import { openBuiltInScenario, savePageStateInUrl, useUrlSync } from '../../../src/app/routing/links.ts'
import { useInertWhileNavigating } from '../../../src/app/routing/pendingNavigation.ts'
import { copyLinkToCurrentStep } from '../../../src/app/routing/shareLinks.ts'
import type { LabContents } from '../../../src/labs/lab.ts'
import { useNotices } from '../../../src/store/notices.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView } from '../../../src/store/view.ts'
import { contents, dismissAllNotices, noticeTitles, opened, scenarioOf, scenarioText, testLab } from './testLab.ts'

const labs = [testLab]
/** Returns the test lab with these scenarios instead of its own. */
const withScenarios = (...scenarios: LabContents['scenarios']) => ({
  ...testLab,
  loadContents: async () => ({ ...contents, scenarios }),
})

function Page() {
  useUrlSync(labs)
  return null
}

const currentPath = () => location.hash.slice(1)
/** Returns the current path without its event mark. */
const pathWithoutEvent = () => currentPath().replace(/\/x\w+$/, '')
const notice = () => useNotices.getState().notices.at(-1)
/** Matches a title that names the part of the link that is wrong. */
const naming = (part: string) => expect.stringContaining(part)
const fetchMock = vi.fn(async (url: URL) => {
  const name = /scenarios\/([\w-]+)\.json$/.exec(url.pathname)?.[1] as string
  return new Response(scenarioText(name))
})

beforeEach(() => {
  vi.stubGlobal('fetch', fetchMock)
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  dismissAllNotices()
  mainSession.setState({ opened: undefined })
  mainView.setState({ page: undefined })
  history.replaceState(null, '', '#')
})

afterEach(() => void vi.useRealTimers())

/** Follows a link, as the address bar or Back does. */
async function follow(path: string): Promise<void> {
  history.replaceState(null, '', `#${path}`)
  await act(async () => {
    window.dispatchEvent(new Event('popstate'))
    window.dispatchEvent(new Event('hashchange'))
  })
}

async function load(path: string): Promise<void> {
  history.replaceState(null, '', `#${path}`)
  render(<Page />)
  await waitFor(() => expect(mainSession.getState().opened).toBeDefined())
  await act(async () => {})
}

describe('the home page', () => {
  async function loadHome(path: string): Promise<void> {
    history.replaceState(null, '', `#${path}`)
    render(<Page />)
    await waitFor(() => expect(mainView.getState().page).toEqual({ kind: 'home' }))
    await act(async () => {})
  }

  test.each(['', '/'])('opens for the path %j', async (path) => {
    await loadHome(path)
    expect(currentPath()).toBe(path)
    expect(mainSession.getState().opened).toBeUndefined()
    expect(noticeTitles()).toEqual([])
  })

  test('opens with an error for a link to an unknown lab', async () => {
    await loadHome('/paxos/nothing/3')
    expect(currentPath()).toBe('/')
    expect(noticeTitles()).toEqual([naming('paxos')])
    expect(notice()?.title).toMatchInlineSnapshot(`"There is no topic named “paxos”"`)
  })

  test('stays open if a link cannot be opened, even with a run open behind it', async () => {
    await load('/chord/chord-join-50/8')
    await follow('/')
    await follow('/paxos/nothing/3')
    await waitFor(() => expect(noticeTitles()).toEqual([naming('paxos')]))
    expect(mainView.getState().page).toEqual({ kind: 'home' })
    expect(currentPath()).toBe('/')
  })

  test('keeps its history entry when a scenario is opened from it', async () => {
    await loadHome('/')
    const before = history.length
    await act(async () => {
      await mainSession.getState().open(scenarioOf('chord-lookup-37'), { builtIn: undefined })
    })
    expect(history.length).toBe(before + 1)
  })

  test('keeps the open run, and Back returns to that run', async () => {
    await load('/chord/chord-join-50/8')
    await follow('/')
    expect(mainView.getState().page).toEqual({ kind: 'home' })
    expect(opened().cursor).toBe(8)
    await follow('/chord/chord-join-50/8')
    await waitFor(() => expect(mainView.getState().page).toBeUndefined())
    expect(opened().cursor).toBe(8)
  })
})

describe('the first load', () => {
  test.each([
    ['/chord/chord-join-50/8', 'chord-join-50', 8, '/chord/chord-join-50/8'],
    ['/chord/chord-lookup-37', 'chord-lookup-37', 0, '/chord/chord-lookup-37/0'],
    ['/chord', 'chord-join-50', 0, '/chord/chord-join-50/0'],
  ])('of %j opens %s at step %i', async (path, name, cursor, written) => {
    await load(path)
    expect(opened().source.builtIn).toBe(name)
    expect(opened().cursor).toBe(cursor)
    expect(pathWithoutEvent()).toBe(written)
    expect(noticeTitles()).toEqual([])
  })

  test.each(['/chord/~AAAA/3', '/chord/~eNqrVkrOz0lVslLKKC0u0c1ILSpOzCvRLQAxAFPcCFo/3', '/chord/nothing/3'])(
    'of the bad link %j opens the first scenario and reports the error',
    async (path) => {
      await load(path)
      expect(opened().source.builtIn).toBe('chord-join-50')
      expect(pathWithoutEvent()).toBe('/chord/chord-join-50/0')
      expect(noticeTitles()).toHaveLength(1)
      expect(notice()?.title).toMatchSnapshot()
      expect(notice()?.kind).toBe('error')
      expect(notice()?.lines.length).toBeGreaterThan(0)
    },
  )

  test('of a step beyond the end opens the last step, and offers to go to the start', async () => {
    await load('/chord/chord-join-50/40')
    expect(opened().cursor).toBe(16)
    expect(pathWithoutEvent()).toBe('/chord/chord-join-50/16')
    expect(notice()).toMatchObject({
      kind: 'error',
      title: naming('40'),
      lines: [expect.stringContaining('16')],
    })
    expect([notice()?.title, ...notice().lines]).toMatchInlineSnapshot(`
      [
        "This run has no step 40",
        "The run has only 16 steps. Showing the last step instead.",
      ]
    `)
    act(() => notice()?.action?.run())
    expect(opened().cursor).toBe(0)
  })

  test('of a step beyond the end shows an error even if the run is already open', async () => {
    await load('/chord/chord-join-50/8')
    await follow('/chord/chord-join-50/99')
    await waitFor(() => expect(noticeTitles()).toEqual([naming('99')]))
    expect(opened().cursor).toBe(16)
    expect(pathWithoutEvent()).toBe('/chord/chord-join-50/16')
  })

  test('a notice about the linked step disappears at another step, but a general notice stays', async () => {
    await load('/chord/chord-join-50/40')
    act(() => void useNotices.getState().show({ kind: 'info', title: 'A new version is ready', lines: [] }))
    expect(noticeTitles()).toEqual([naming('40'), 'A new version is ready'])
    await act(async () => mainSession.getState().goTo(15))
    expect(noticeTitles()).toEqual(['A new version is ready'])
  })

  test.each([
    ['another scenario is opened', '/chord/chord-lookup-37'],
    ['another page is shown', '/'],
  ])('a notice about the link disappears when %s, but a general notice stays', async (_, path) => {
    await load('/chord/nothing/3')
    act(() => void useNotices.getState().show({ kind: 'info', title: 'A new version is ready', lines: [] }))
    await act(async () => mainSession.getState().goTo(3))
    expect(noticeTitles()).toEqual([naming('nothing'), 'A new version is ready'])
    await follow(path)
    await waitFor(() => expect(noticeTitles()).toEqual(['A new version is ready']))
  })

  test('reports a network failure, and retries on request', async () => {
    fetchMock.mockRejectedValue(new TypeError('Failed to fetch'))
    history.replaceState(null, '', '#/chord/chord-lost-notify')
    const lab = withScenarios({ name: 'chord-lost-notify', title: 'A lost notify' })
    const Other = () => {
      useUrlSync([lab])
      return null
    }
    const { unmount } = render(<Other />)
    await waitFor(() => expect(noticeTitles()).toContainEqual(naming('A lost notify')))
    expect(notice()?.title).toMatchInlineSnapshot(`"Could not load “A lost notify”"`)
    fetchMock.mockImplementation(async () => new Response(scenarioText('chord-lost-notify')))
    act(() => notice()?.action?.run())
    await waitFor(() => expect(opened().source.builtIn).toBe('chord-lost-notify'))
    unmount()
  })
})

test('opening another run clears the selected node and the followed word', async () => {
  await load('/chord/chord-lookup-37/3')
  act(() => mainView.getState().select(8))
  act(() => mainView.getState().followWord('rose'))
  await follow('/chord/chord-join-50/16')
  await waitFor(() => expect(opened().source.builtIn).toBe('chord-join-50'))
  expect(mainView.getState().selected).toBeUndefined()
  expect(mainView.getState().followedWord).toBeUndefined()
})

describe('the URL', () => {
  test('is updated at most every 300 ms while stepping, without adding history entries', async () => {
    await load('/chord/chord-join-50/3')
    vi.useFakeTimers()
    const before = history.length
    const replace = vi.spyOn(history, 'replaceState')
    act(() => mainSession.getState().goTo(4))
    for (let step = 5; step <= 9; step++) act(() => mainSession.getState().goTo(step))
    expect(pathWithoutEvent()).toBe('/chord/chord-join-50/3')
    act(() => void vi.advanceTimersByTime(300))
    expect(pathWithoutEvent()).toBe('/chord/chord-join-50/9')
    expect(replace).toHaveBeenCalledOnce()
    expect(history.length).toBe(before)
    replace.mockRestore()
    vi.useRealTimers()
  })

  test('is not overwritten by a pending step update after the user navigates', async () => {
    await load('/chord/chord-join-50/3')
    vi.useFakeTimers()
    act(() => mainSession.getState().goTo(4))
    act(() => mainSession.getState().goTo(5))
    // The browser changes the URL first, and fires the event later.
    history.replaceState(null, '', '#/chord/chord-lookup-37')
    act(() => void vi.advanceTimersByTime(3000))
    expect(currentPath()).toBe('/chord/chord-lookup-37')
    vi.useRealTimers()
    await follow(currentPath())
    await waitFor(() => expect(opened().source.builtIn).toBe('chord-lookup-37'))
  })

  test('is not overwritten by a lab page after the user navigates', async () => {
    const page = { id: 'sizes', title: 'Sizes' }
    const lab = { ...testLab, loadContents: async () => ({ ...contents, pages: [page] }) }
    history.replaceState(null, '', '#/chord/sizes/1')
    renderHook(() => useUrlSync([lab]))
    await waitFor(() => expect(mainView.getState().page).toMatchObject({ id: 'sizes', rest: '1' }))
    act(() => savePageStateInUrl('chord', 'sizes', '2'))
    expect(currentPath()).toBe('/chord/sizes/2')
    history.replaceState(null, '', '#/chord/sizes')
    act(() => savePageStateInUrl('chord', 'sizes', '3'))
    expect(currentPath()).toBe('/chord/sizes')
  })

  test('gets a new history entry for a new branch or an edit, and the previous entry keeps its last step', async () => {
    await load('/chord/chord-join-50/3')
    const push = vi.spyOn(history, 'pushState')
    const replace = vi.spyOn(history, 'replaceState')
    act(() => mainSession.getState().goTo(5))
    act(() => void mainSession.getState().act({ do: 'crash', node: 58 }))
    expect(replace).toHaveBeenLastCalledWith(null, '', expect.stringMatching(/^#\/chord\/chord-join-50\/5\/x/))
    expect(push).toHaveBeenCalledOnce()
    expect(currentPath()).toMatch(/^\/chord\/chord-join-50\/6\/[\w-]+$/)
    act(() => void mainSession.getState().edit((scenario) => ({ ...scenario, seed: 7 })))
    expect(push).toHaveBeenCalledTimes(2)
    expect(pathWithoutEvent()).toMatch(/^\/chord\/~[\w-]+\/6$/)
    push.mockRestore()
    replace.mockRestore()
  })

  test('does not reopen the run when the page itself wrote it', async () => {
    await load('/chord/chord-join-50/3')
    const { recording } = opened()
    act(() => void mainSession.getState().act({ do: 'crash', node: 58 }))
    const branch = opened()
    await follow(currentPath())
    expect(opened()).toBe(branch)
    expect(branch.recording).not.toBe(recording)
  })

  test('is written later if the browser throttles history updates', async () => {
    await load('/chord/chord-join-50/3')
    const push = vi.spyOn(history, 'pushState').mockImplementation(() => {
      throw new DOMException('too many', 'SecurityError')
    })
    vi.useFakeTimers()
    act(() => void mainSession.getState().edit((scenario) => ({ ...scenario, seed: 7 })))
    push.mockRestore()
    act(() => void vi.advanceTimersByTime(3000))
    expect(currentPath()).toMatch(/^\/chord\/~/)
    vi.useRealTimers()
  })
})

describe('Back', () => {
  test('from a branch returns to the fork and keeps the branch, and Forward returns to the branch', async () => {
    await load('/chord/chord-join-50/5')
    const trunk = currentPath()
    const { recording } = opened()
    act(() => void mainSession.getState().act({ do: 'crash', node: 58 }))
    const branch = currentPath()
    await follow(trunk)
    expect(opened()).toMatchObject({ branch: 0, cursor: 5 })
    expect(opened().recording).toBe(recording)
    expect(opened().tree.branches).toHaveLength(2)
    await follow(branch)
    expect(opened()).toMatchObject({ branch: 1, cursor: 6 })
  })

  test('from an edit returns to the scenario with its branches', async () => {
    await load('/chord/chord-join-50/5')
    act(() => void mainSession.getState().act({ do: 'crash', node: 58 }))
    const branch = currentPath()
    act(() => void mainSession.getState().edit((scenario) => ({ ...scenario, seed: 7 })))
    const edit = currentPath()
    await follow(branch)
    expect(opened()).toMatchObject({ source: { builtIn: 'chord-join-50' }, branch: 1, cursor: 6 })
    await follow(edit)
    expect(opened().scenario.seed).toBe(7)
  })
})

describe('a bad link', () => {
  test.each(['/chord/nothing/3', '/chord/~eNqr/3', '/chord/chord-join-50/3/eNqr', '/chord/chord-join-50/x'])(
    '%s leaves the page and the URL unchanged',
    async (path) => {
      await load('/chord/chord-join-50/7')
      const before = opened()
      await follow(path)
      await waitFor(() => expect(noticeTitles()).toHaveLength(1))
      expect(notice()?.kind).toBe('error')
      expect(opened()).toBe(before)
      expect(pathWithoutEvent()).toBe('/chord/chord-join-50/7')
    },
  )
})

test('while a link is loading, the current run ignores input, and its focus is restored afterward', async () => {
  const both = [
    { name: 'chord-join-50', title: '' },
    { name: 'chord-lookup-42', title: '' },
  ]
  const theseLabs = [withScenarios(...both)]
  const Run = () => {
    useUrlSync(theseLabs)
    return (
      <main ref={useInertWhileNavigating()}>
        <button type="button">Crash</button>
      </main>
    )
  }
  history.replaceState(null, '', '#/chord/chord-join-50/7')
  const { getByRole } = render(<Run />)
  await waitFor(() => expect(isRunActive()).toBe(true))
  getByRole('button').focus()
  let answer: (response: Response) => void = () => {}
  fetchMock.mockImplementationOnce(
    () =>
      new Promise((resolve) => {
        answer = resolve
      }),
  )
  const run = getByRole('main')
  expect([run.inert, isRunActive()]).toEqual([false, true])
  await follow('/chord/chord-lookup-42')
  expect([run.inert, isRunActive()]).toEqual([true, false])
  getByRole('button', { hidden: true }).blur()
  await act(async () => answer(new Response(scenarioText('chord-lookup-42'))))
  await waitFor(() => expect(opened().source.builtIn).toBe('chord-lookup-42'))
  expect([run.inert, isRunActive()]).toEqual([false, true])
  expect(getByRole('button')).toHaveFocus()
})

test('a slow link does not replace a run that was opened in the meantime', async () => {
  await load('/chord/chord-join-50/7')
  let answer: (response: Response) => void = () => {}
  fetchMock.mockImplementationOnce(
    () =>
      new Promise((resolve) => {
        answer = resolve
      }),
  )
  const lab = withScenarios({ name: 'chord-key-mapping', title: 'Keys' })
  const Other = () => {
    useUrlSync([lab])
    return null
  }
  history.replaceState(null, '', '#/chord/chord-key-mapping')
  render(<Other />)
  await act(async () => {
    await mainSession.getState().open(scenarioOf('chord-lookup-37'), { builtIn: undefined })
  })
  await act(async () => answer(new Response(scenarioText('chord-key-mapping'))))
  expect(opened().scenario.title).toBe(scenarioOf('chord-lookup-37').title)
})

describe('the link to copy', () => {
  test('is the full URL of the current step', async () => {
    await load('/chord/chord-join-50/7')
    act(() => mainSession.getState().goTo(8))
    expect(getCurrentLink()).toMatch(/#\/chord\/chord-join-50\/8\/x\w+$/)
    const writeText = vi.fn(async () => {})
    vi.stubGlobal('navigator', { clipboard: { writeText } })
    await act(copyLinkToCurrentStep)
    expect(writeText).toHaveBeenCalledWith(getCurrentLink())
    expect(notice()).toMatchObject({
      kind: 'info',
      lines: [expect.stringMatching(/\b8\b/), expect.any(String)],
    })
    expect(notice()?.lines[0]).toContain(opened().scenario.title)
    expect(notice()?.lines).toMatchInlineSnapshot(`
      [
        "It opens “Node 50 joins the ring” at step 8.",
        "The link works only on this computer.",
      ]
    `)
    vi.stubGlobal('navigator', {})
    await act(copyLinkToCurrentStep)
    expect(notice()).toMatchObject({ kind: 'error', lines: [expect.any(String), getCurrentLink()] })
    expect(notice()?.lines[0]).toMatchInlineSnapshot(`"Select the link below and copy it:"`)
    vi.unstubAllGlobals()
  })

  test('is absent when nothing is open', () => {
    expect(getCurrentLink()).toBeUndefined()
  })
})

test('opening a built-in scenario first saves the current step in the history', async () => {
  await load('/chord/chord-join-50/7')
  const replace = vi.spyOn(history, 'replaceState')
  act(() => mainSession.getState().goTo(9))
  act(() => openBuiltInScenario('chord', 'chord-lookup-37'))
  expect(replace).toHaveBeenCalledWith(null, '', expect.stringMatching(/^#\/chord\/chord-join-50\/9\/x/))
  replace.mockRestore()
  await waitFor(() => expect(opened().source.builtIn).toBe('chord-lookup-37'))
})
