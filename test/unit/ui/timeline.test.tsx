/** @module-tag slow */
import { MessagesPanel } from '../../../src/app/messages/MessagesPanel.tsx'
import '../../support/loadApp.ts'
import { readFileSync } from 'node:fs'
import { act, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { PresenterBar } from '../../../src/app/run-page/PresenterBar.tsx'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { usePlayer } from '../../../src/store/player/player.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView } from '../../../src/store/view.ts'
import { Timeline } from '../../../src/ui/timeline/Timeline.tsx'
import { formatInFlightCount } from '../../../src/ui/timeline/timelineText.ts'
import { parseScenario } from '../../support/parseScenario.ts'
import { timeline } from '../locators/shell.ts'

const lab = {}
const cursor = () => mainSession.getState().opened?.cursor
const { scrubber, region } = timeline
const opened = () => mainSession.getState().opened
const milestoneAt = (step: number) => opened().recording.step(step).milestone
const markAt = (step: number) => region().querySelector(`[data-milestone="${step}"]`)
const numbersIn = (text: string) => text.match(/\d+/g).map(Number)

beforeEach(async () => {
  // Reduced motion makes steps complete immediately. No other media query matches, so the default layout is used.
  vi.stubGlobal('matchMedia', (query: string) => ({
    matches: query.includes('reduced-motion'),
    addEventListener() {},
    removeEventListener() {},
  }))
  const name = 'chord-join-50'
  const parsed = parseScenario(readFileSync(`public/scenarios/${name}.json`, 'utf8'), scenarioFormats)
  if (!parsed.ok) throw new Error(`${name} is refused`)
  await mainSession.getState().open(parsed.scenario, { builtIn: name }, { cursor: 8 })
})

describe('the step counter', () => {
  test('shows the current step, the number of steps and the messages in flight', () => {
    render(<Timeline lab={lab} />)
    const count = region().querySelector('[data-counter]').textContent
    expect(numbersIn(count)).toEqual([8, 16])
    expect(count).toMatchInlineSnapshot(`"Step 8 of 16"`)
    expect(region().querySelector('[data-counter]').title).toContain(formatInFlightCount(1))
    expect(region()).toHaveAttribute('data-step', '8')
    expect(region()).toHaveAttribute('data-steps', '16')
  })

  test('shows no number at the end of the run', () => {
    act(() => mainSession.getState().goTo(16))
    render(<Timeline lab={lab} />)
    expect(region().querySelector('[data-counter]').textContent).not.toMatch(/\d/)
  })
})

describe('the playback controls', () => {
  test('step forward and back, and go to the end and to the start', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} />)
    await user.click(timeline.stepForward())
    expect(cursor()).toBe(9)
    await user.click(timeline.stepBack())
    await user.click(timeline.stepBack())
    expect(cursor()).toBe(7)
    await user.click(markAt(16))
    expect(cursor()).toBe(16)
    expect(timeline.stepForward()).toBeDisabled()
    expect(timeline.play()).toBeEnabled()
    await user.click(markAt(0))
    expect(cursor()).toBe(0)
    expect(timeline.stepBack()).toBeDisabled()
  })

  test('play and pause', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} />)
    await user.click(timeline.play())
    expect(usePlayer.getState().playing).toBe(true)
    await user.click(timeline.pause())
    expect(usePlayer.getState().playing).toBe(false)
  })
})

describe('the scrubber', () => {
  test('is a slider over the steps whose value text describes the current step', () => {
    render(<Timeline lab={lab} />)
    expect(scrubber()).toHaveAttribute('min', '0')
    expect(scrubber()).toHaveAttribute('max', '16')
    expect(scrubber()).toHaveValue('8')
    const text = scrubber().getAttribute('aria-valuetext')
    expect(numbersIn(text).slice(0, 2)).toEqual([8, 16])
    expect(text).toMatchInlineSnapshot(
      `"Step 8 of 16: Node 50 runs stabilize(). It asks its successor, node 58, for 58’s predecessor."`,
    )
  })

  test('moves when its value is set', () => {
    render(<Timeline lab={lab} />)
    fireEvent.change(scrubber(), { target: { value: '3' } })
    expect(cursor()).toBe(3)
  })

  test.each([
    ['ArrowRight', 9],
    ['ArrowLeft', 7],
    ['Home', 0],
    ['End', 16],
  ])('handles %s once, without passing it on to the page', (key, step) => {
    const page = vi.fn()
    document.addEventListener('keydown', page)
    render(<Timeline lab={lab} />)
    fireEvent.keyDown(scrubber(), { key })
    document.removeEventListener('keydown', page)
    expect(cursor()).toBe(step)
    expect(page).not.toHaveBeenCalled()
  })

  test('leaves other keys to the page', () => {
    const page = vi.fn()
    document.addEventListener('keydown', page)
    render(<Timeline lab={lab} />)
    fireEvent.keyDown(scrubber(), { key: ' ' })
    document.removeEventListener('keydown', page)
    expect(page).toHaveBeenCalledOnce()
  })

  test('follows the pointer, and does not jump when the thumb is grabbed', () => {
    const { container } = render(<Timeline lab={lab} />)
    const handle = container.querySelector('[data-scrubber]') as HTMLElement
    // The six key steps are evenly spaced, and the third is step 9.
    const x = (keyStep: number) => (1064 / 5) * keyStep
    act(() => mainSession.getState().goTo(9))
    fireEvent.pointerDown(handle, { button: 0, clientX: x(2) + 6 })
    expect(cursor()).toBe(9)
    fireEvent.pointerMove(handle, { clientX: x(3) + 6 })
    expect(cursor()).toBe(12)
    fireEvent.pointerUp(handle)
    fireEvent.pointerMove(handle, { clientX: x(0) })
    expect(cursor()).toBe(12)
    fireEvent.pointerDown(handle, { button: 0, clientX: x(1) })
    expect(cursor()).toBe(7)
  })
})

describe('the markers on the track', () => {
  test('go to their key steps when clicked', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} />)
    await user.click(markAt(12))
    expect(cursor()).toBe(12)
    expect(markAt(12)).toHaveAttribute('aria-current', 'step')
  })

  test('are hidden beyond the cursor while the user predicts', () => {
    render(<Timeline lab={lab} />)
    act(() => mainView.setState({ revealsFuture: false }))
    expect([markAt(7) !== null, markAt(12), markAt(16)]).toEqual([true, null, null])
    act(() => mainView.setState({ revealsFuture: true }))
  })
})

describe('the Messages panel', () => {
  const arrow = (id: number) => document.querySelector(`[data-arrow="${id}"]`)
  beforeEach(() => void render(<MessagesPanel isOnClock={false} />))

  test('shows the time, and sets the speed', async () => {
    const user = userEvent.setup()
    expect(screen.getByText('t = 60 ms')).toBeInTheDocument()
    await user.click(timeline.speedMenu(1))
    await user.click(screen.getByRole('menuitemradio', { name: '2×' }))
    expect(usePlayer.getState().speed).toBe(2)
    act(() => usePlayer.getState().setSpeed(1))
  })

  test('a click on a message goes to the step that sends it', () => {
    fireEvent.click(arrow(3))
    expect(cursor()).toBe(opened().recording.message(3).sentStep)
  })

  test('a message is highlighted in the diagram and in the figure together', () => {
    fireEvent.pointerEnter(arrow(1))
    expect(mainView.getState().hoveredMessage).toBe(1)
    act(() => mainView.getState().hoverMessage(3))
    expect([1, 3].map((id) => arrow(id).hasAttribute('data-highlighted'))).toEqual([false, true])
  })

  test('messages are marked as past, current or future', () => {
    expect([6, 7, 8].map((id) => arrow(id).getAttribute('data-tense'))).toEqual(['past', 'now', 'future'])
  })

  test('has an equivalent list', () => {
    const items = screen.getAllByRole('listitem')
    expect(items).toHaveLength(opened().recording.messages.length)
    expect(items[0].textContent).toMatchInlineSnapshot(`"1. join(50). From node 50 to node 15."`)
    expect(screen.getByRole('listitem', { current: 'step' })).toBe(items[6])
  })
})

describe('branches', () => {
  test('have no menu while there is only one branch', () => {
    render(<Timeline lab={lab} />)
    expect([...region().querySelectorAll('[aria-haspopup]')]).toEqual([])
  })

  test('are listed with the action that created them, and are marked at their fork', async () => {
    const user = userEvent.setup()
    act(() => {
      mainSession.getState().goTo(10)
      mainSession.getState().act({ do: 'drop', message: 9 })
    })
    const { container } = render(<Timeline lab={lab} />)
    expect(region()).toHaveAttribute('data-branch', '1')
    expect(container.querySelector('[data-fork="10"]')).toBeInTheDocument()
    await user.click(timeline.branchMenu(2, 2))
    const choices = screen.getAllByRole('menuitemradio')
    expect(choices).toHaveLength(2)
    expect(numbersIn(choices[1].textContent)).toEqual(expect.arrayContaining([10, 50]))
    expect(choices.map(({ textContent }) => textContent)).toMatchInlineSnapshot(`
      [
        "Run 1the original scenario",
        "Run 2after step 10: drop notify(50)",
      ]
    `)
    await user.click(choices[0] as HTMLElement)
    expect(mainSession.getState().opened?.branch).toBe(0)
  })
})

describe('the presenter bar', () => {
  test('does not name the next milestone, and its button steps forward', async () => {
    const user = userEvent.setup()
    act(() => mainSession.getState().goTo(10))
    render(<PresenterBar />)
    expect(region().outerHTML).not.toContain(milestoneAt(11).label)
    await user.click(timeline.stepForward())
    expect(cursor()).toBe(11)
  })
})

test('a page without a scenario has an empty timeline', () => {
  mainSession.setState({ opened: undefined })
  render(<Timeline lab={lab} />)
  expect(region()).toBeEmptyDOMElement()
})
