/** @module-tag slow */
import '../../support/loadApp.ts'
import { readFileSync } from 'node:fs'
import { act, fireEvent, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { PresenterBar } from '../../../src/app/run-page/PresenterBar.tsx'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import type { TimelineLaneProvider } from '../../../src/scene/timeline/spaceTimeLayout.ts'
import { usePlayer } from '../../../src/store/player/player.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView } from '../../../src/store/view.ts'
import { Timeline } from '../../../src/ui/timeline/Timeline.tsx'
import { describeStepEvent, formatInFlightCount } from '../../../src/ui/timeline/timelineText.ts'
import { parseScenario } from '../../support/parseScenario.ts'
import { timeline } from '../locators/shell.ts'

const lab: TimelineLaneProvider = {
  lanes: () => [15, 20, 32, 35, 44, 50, 58],
  laneState: () => 'member',
}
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
  mainView.setState({ hoveredMessage: undefined })
})

describe('the step counter', () => {
  test('shows the current step, the number of steps and the messages in flight', () => {
    render(<Timeline lab={lab} showsMessages />)
    const count = region().querySelector('[data-counter]').textContent
    expect(numbersIn(count)).toEqual([8, 16])
    expect(count).toMatchInlineSnapshot(`"Step 8 of 16"`)
    expect(region().querySelector('[data-counter]').title).toContain(formatInFlightCount(1))
    expect(region()).toHaveTextContent('t = 60 ms')
    expect(region()).toHaveAttribute('data-step', '8')
    expect(region()).toHaveAttribute('data-steps', '16')
  })

  test('shows no number at the end of the run', () => {
    act(() => mainSession.getState().goTo(16))
    render(<Timeline lab={lab} showsMessages />)
    expect(region().querySelector('[data-counter]').textContent).not.toMatch(/\d/)
  })
})

describe('the playback controls', () => {
  test('step forward and back, and go to the end and to the start', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} showsMessages />)
    await user.click(timeline.stepForward())
    expect(cursor()).toBe(9)
    await user.click(timeline.stepBack())
    await user.click(timeline.stepBack())
    expect(cursor()).toBe(7)
    await user.click(markAt(16))
    expect(cursor()).toBe(16)
    expect(timeline.stepForward()).toBeDisabled()
    expect(timeline.play()).toBeEnabled()
    await user.click(timeline.toStart())
    expect(cursor()).toBe(0)
    expect(timeline.stepBack()).toBeDisabled()
  })

  test('play and pause', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} showsMessages />)
    await user.click(timeline.play())
    expect(usePlayer.getState().playing).toBe(true)
    await user.click(timeline.pause())
    expect(usePlayer.getState().playing).toBe(false)
  })

  test('set the speed', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} showsMessages />)
    await user.click(timeline.speedMenu(1))
    await user.click(screen.getByRole('menuitemradio', { name: '2×' }))
    expect(usePlayer.getState().speed).toBe(2)
    act(() => usePlayer.getState().setSpeed(1))
  })
})

describe('the scrubber', () => {
  test('is a slider over the steps whose value text describes the current step', () => {
    render(<Timeline lab={lab} showsMessages />)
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
    render(<Timeline lab={lab} showsMessages />)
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
    render(<Timeline lab={lab} showsMessages />)
    fireEvent.keyDown(scrubber(), { key })
    document.removeEventListener('keydown', page)
    expect(cursor()).toBe(step)
    expect(page).not.toHaveBeenCalled()
  })

  test('leaves other keys to the page', () => {
    const page = vi.fn()
    document.addEventListener('keydown', page)
    render(<Timeline lab={lab} showsMessages />)
    fireEvent.keyDown(scrubber(), { key: ' ' })
    document.removeEventListener('keydown', page)
    expect(page).toHaveBeenCalledOnce()
  })

  test('follows the pointer, and does not jump when the thumb is grabbed', () => {
    const { container } = render(<Timeline lab={lab} showsMessages />)
    const handle = container.querySelector('[data-scrubber]') as HTMLElement
    const x = (step: number) => (1064 / 16) * step
    // When paused with a message in flight, the thumb is halfway to the next step.
    fireEvent.pointerDown(handle, { button: 0, clientX: x(8.5) })
    expect(cursor()).toBe(8)
    fireEvent.pointerMove(handle, { clientX: x(10.5) })
    expect(cursor()).toBe(10)
    fireEvent.pointerUp(handle)
    fireEvent.pointerMove(handle, { clientX: x(2) })
    expect(cursor()).toBe(10)
    fireEvent.pointerDown(handle, { button: 0, clientX: x(4) })
    expect(cursor()).toBe(4)
  })
})

describe('the markers on the track', () => {
  test('go to their key steps when clicked', async () => {
    const user = userEvent.setup()
    render(<Timeline lab={lab} showsMessages />)
    await user.click(markAt(11))
    expect(cursor()).toBe(11)
    expect(markAt(11)).toHaveAttribute('aria-current', 'step')
  })

  test('are hidden beyond the cursor while the user predicts', () => {
    render(<Timeline lab={lab} showsMessages />)
    act(() => mainView.setState({ revealsFuture: false }))
    expect([markAt(7) !== null, markAt(11), markAt(16)]).toEqual([true, null, null])
    act(() => mainView.setState({ revealsFuture: true }))
  })
})

describe('the diagram', () => {
  test('clicking an event goes to its step', () => {
    const { container } = render(<Timeline lab={lab} showsMessages />)
    fireEvent.click(container.querySelector('[data-event="3"] circle') as Element)
    expect(cursor()).toBe(3)
  })

  test('hovering over a message highlights it on the stage and shows a tooltip', () => {
    const { container } = render(<Timeline lab={lab} showsMessages />)
    fireEvent.pointerMove(container.querySelector('[data-message="1"] path') as Element)
    expect(mainView.getState().hoveredMessage).toBe(1)
    expect(screen.getByRole('tooltip')).toHaveTextContent('join(50)50 → 15')
    expect(container.querySelector('[data-message="1"]')).toHaveAttribute('data-highlighted')
  })

  test('a message that is hovered on the stage is highlighted in the diagram', () => {
    const { container } = render(<Timeline lab={lab} showsMessages />)
    act(() => mainView.getState().hoverMessage(3))
    expect(container.querySelector('[data-message="3"]')).toHaveAttribute('data-highlighted')
    expect(screen.queryByRole('tooltip')).not.toBeInTheDocument()
  })

  test('messages are marked as past, current or future', () => {
    const { container } = render(<Timeline lab={lab} showsMessages />)
    const tense = (id: number) => container.querySelector(`[data-message="${id}"]`)?.getAttribute('data-tense')
    expect([6, 7, 8].map(tense)).toEqual(['past', 'now', 'future'])
  })

  test('shows the details of a step from the keyboard', () => {
    render(<Timeline lab={lab} showsMessages />)
    const probe = timeline.stepDetails()
    act(() => probe.focus())
    const heading = within(screen.getByRole('tooltip')).getByText(/^\D*8$/)
    expect(heading.textContent).toMatchInlineSnapshot(`"Step 8"`)
    fireEvent.keyDown(probe, { key: 'ArrowDown' })
    expect(screen.getByRole('tooltip')).toHaveTextContent('50 → 58')
  })

  test('has an equivalent table', () => {
    render(<Timeline lab={lab} showsMessages />)
    const rows = within(screen.getByRole('table')).getAllByRole('row')
    expect(rows).toHaveLength(17)
    expect(rows[2]).toHaveTextContent(`210 ms${describeStepEvent(opened().recording.step(2), opened().protocol)}`)
  })
})

describe('branches', () => {
  test('have no menu while there is only one branch', () => {
    render(<Timeline lab={lab} showsMessages />)
    // The speed menu is the only one.
    expect([...region().querySelectorAll('[aria-haspopup]')]).toEqual([timeline.speedMenu(1)])
  })

  test('are listed with the action that created them, and are marked at their fork', async () => {
    const user = userEvent.setup()
    act(() => {
      mainSession.getState().goTo(10)
      mainSession.getState().act({ do: 'drop', message: 9 })
    })
    const { container } = render(<Timeline lab={lab} showsMessages />)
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
  render(<Timeline lab={lab} showsMessages />)
  expect(region()).toBeEmptyDOMElement()
})
