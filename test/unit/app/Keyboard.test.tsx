/** @module-tag slow */
import '../../support/loadApp.ts'
import { fireEvent, render } from '@testing-library/react'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { KeyboardShortcuts } from '../../../src/app/commands/KeyboardShortcuts.tsx'
import { useDialogs } from '../../../src/app/dialogs/dialogStore.ts'
import {
  registerPageNavigationHandlers,
  type TimelineNavigationAction,
} from '../../../src/store/player/pageStepHandlers.ts'
import { usePlayer } from '../../../src/store/player/player.ts'
import { usePreferences } from '../../../src/store/preferences.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { mainView } from '../../../src/store/view.ts'
import { opened, scenarioOf } from './testLab.ts'

beforeEach(async () => {
  // With reduced motion, a step completes as soon as its key is pressed.
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  usePlayer.getState().pause()
  usePreferences.setState({ letterKeys: true })
  mainView.setState({ presenting: false, page: undefined })
  useDialogs.getState().close()
  await mainSession.getState().open(scenarioOf('chord-join-50'), { builtIn: 'chord-join-50' }, { cursor: 5 })
})

/** Presses a key on an element. Returns whether the page handled the key. */
function press(key: string, options: KeyboardEventInit = {}, target: Element = document.body): boolean {
  return !fireEvent.keyDown(target, { key, ...options })
}

function page(rest: React.ReactNode = null) {
  return render(
    <>
      <KeyboardShortcuts />
      {rest}
    </>,
  ).container
}

const element = (container: Element, selector: string) => container.querySelector(selector) as HTMLElement

describe('keyboard shortcuts', () => {
  test.each([
    ['ArrowRight', 6],
    ['PageDown', 6],
    ['.', 6],
    ['ArrowLeft', 4],
    ['PageUp', 4],
    ['Home', 0],
    ['End', 16],
  ])('%s goes from step 5 to step %i', (key, step) => {
    page()
    expect(press(key)).toBe(true)
    expect(opened().cursor).toBe(step)
  })

  test('End goes to the end of the run, even if the run is only partly recorded', async () => {
    page()
    const scenario = scenarioOf('chord-join-50')
    const long = Array.from({ length: 3000 }, (_, i) => ({ do: 'lookup', from: 4, key: i % 64 }))
    await mainSession.getState().open({ ...scenario, actions: long }, { builtIn: undefined })
    const recorded = opened().length
    mainSession.getState().goTo(recorded)
    expect(opened().isRecording).toBe(true)
    press('End')
    await vi.waitFor(() => expect(opened().isRecording).toBe(false), 300_000)
    expect(opened().length).toBeGreaterThan(recorded)
    expect(opened().cursor).toBe(opened().length)
  })

  test('each press of → counts while the next step is still being recorded', async () => {
    page()
    const long = Array.from({ length: 3000 }, (_, i) => ({ do: 'lookup', from: 4, key: i % 64 }))
    await mainSession.getState().open({ ...scenarioOf('chord-join-50'), actions: long }, { builtIn: undefined })
    const recorded = opened().length
    mainSession.getState().goTo(recorded)
    for (let i = 0; i < 3; i++) press('ArrowRight')
    expect(opened().cursor).toBe(recorded)
    await vi.waitFor(() => expect(opened().isRecording).toBe(false), 300_000)
    expect(opened().cursor).toBe(recorded + 3)
  })

  test('[ and ] go to the previous and next milestones', () => {
    page()
    const steps = opened().recording.milestones.map(({ step }) => step)
    press(']')
    expect(opened().cursor).toBe(steps.find((step) => step > 5))
    mainSession.getState().goTo(5)
    press('[')
    expect(opened().cursor).toBe(steps.findLast((step) => step < 5))
  })

  test('Space plays and pauses', () => {
    page()
    press(' ')
    expect(usePlayer.getState().playing).toBe(true)
    press(' ')
    expect(usePlayer.getState().playing).toBe(false)
  })

  test.each(['p', 'P', 'f'])('%s starts presenter mode, and Esc exits it', (key) => {
    page()
    press(key)
    expect(mainView.getState().presenting).toBe(true)
    press('Escape')
    expect(mainView.getState().presenting).toBe(false)
  })

  test('Esc is left to the browser outside presenter mode', () => {
    page()
    expect(press('Escape')).toBe(false)
  })

  test.each([
    ['?', {}, 'help'],
    ['/', {}, 'palette'],
    ['k', { ctrlKey: true }, 'palette'],
    ['k', { metaKey: true }, 'palette'],
  ] as const)('%s with %o opens the %s', (key, options, dialog) => {
    page()
    expect(press(key, options)).toBe(true)
    expect(useDialogs.getState().open).toBe(dialog)
  })

  test('holding a key repeats steps, but does not repeat toggles', () => {
    page()
    press('ArrowRight', { repeat: true })
    expect(opened().cursor).toBe(6)
    press('p', { repeat: true })
    expect(mainView.getState().presenting).toBe(false)
  })

  test('a key that a control has already handled is ignored', () => {
    const target = element(page(<button type="button" onKeyDown={(event) => event.preventDefault()} />), 'button')
    press('ArrowRight', {}, target)
    expect(opened().cursor).toBe(5)
  })
})

describe('while typing', () => {
  test.each([
    ['a text field', <input key="a" />, 'input'],
    ['a number field', <input key="a" type="number" />, 'input'],
    ['a search field', <input key="a" type="search" />, 'input'],
    ['a text area', <textarea key="a" />, 'textarea'],
    ['a select element', <select key="a" />, 'select'],
    ['an editable element', <div key="a" contentEditable suppressContentEditableWarning />, 'div'],
    ['a text box', <div key="a" role="textbox" tabIndex={0} />, 'div'],
  ])('no shortcut applies in %s', (_, field, selector) => {
    const target = element(page(<main>{field}</main>), `main ${selector}`)
    for (const key of ['ArrowRight', 'ArrowLeft', 'Home', 'End', ' ', '.', 'p', '?', '/', '[', 'PageDown']) {
      expect(press(key, {}, target), key).toBe(false)
    }
    expect(opened().cursor).toBe(5)
    expect(useDialogs.getState().open).toBeUndefined()
  })

  test('Ctrl+K still opens the palette', () => {
    press('k', { ctrlKey: true }, element(page(<input />), 'input'))
    expect(useDialogs.getState().open).toBe('palette')
  })
})

describe('on a slider', () => {
  const slider = () => element(page(<input type="range" min={0} max={16} defaultValue={5} />), 'input')

  test.each([
    ['ArrowRight', 6],
    ['ArrowUp', 6],
    ['ArrowLeft', 4],
    ['ArrowDown', 4],
    ['PageDown', 6],
    ['Home', 0],
    ['End', 16],
  ])('%s goes to step %i instead of moving the slider natively', (key, step) => {
    expect(press(key, {}, slider())).toBe(true)
    expect(opened().cursor).toBe(step)
  })

  test('Space starts playback', () => {
    expect(press(' ', {}, slider())).toBe(true)
    expect(usePlayer.getState().playing).toBe(true)
  })

  test('the right arrow does nothing at the last step', () => {
    mainSession.getState().goTo(16)
    expect(press('ArrowRight', {}, slider())).toBe(true)
    expect(opened().cursor).toBe(16)
  })

  test('Alt with an arrow key is left to the browser', () => {
    expect(press('ArrowLeft', { altKey: true }, slider())).toBe(false)
  })

  test('a slider that sets a value keeps its own keys', () => {
    const own = element(page(<input type="range" data-own-keys="" />), 'input')
    for (const key of ['ArrowUp', 'ArrowRight', 'Home', 'PageDown']) {
      expect(press(key, {}, own), key).toBe(false)
    }
    expect(opened().cursor).toBe(5)
  })
})

describe('on a control', () => {
  test.each([
    ['a button', <button key="a" type="button" />, 'button'],
    ['a checkbox', <input key="a" type="checkbox" />, 'input'],
    ['a node of the figure', <div key="a" role="button" tabIndex={0} />, 'div'],
  ])('%s keeps Space, but the arrow keys still step', (_, control, selector) => {
    const target = element(page(<main>{control}</main>), `main ${selector}`)
    expect(press(' ', {}, target)).toBe(false)
    expect(usePlayer.getState().playing).toBe(false)
    press('ArrowRight', {}, target)
    expect(opened().cursor).toBe(6)
  })

  test('a radio button keeps the arrow keys', () => {
    expect(press('ArrowRight', {}, element(page(<input type="radio" />), 'input'))).toBe(false)
  })
})

describe('after a control was clicked', () => {
  const clicked = (control: React.ReactNode, selector: string) => {
    const target = element(page(<main>{control}</main>), `main ${selector}`)
    fireEvent.pointerDown(target)
    target.focus()
    return target
  }

  test('Space starts playback instead of pressing the control again', () => {
    const button = clicked(<button type="button" />, 'button')
    expect(press(' ', {}, button)).toBe(true)
    expect(usePlayer.getState().playing).toBe(true)
    expect(button).not.toHaveFocus()
  })

  test.each([
    ['a slider', <input key="a" type="range" data-own-keys="" />, 'input'],
    ['a chart', <div key="a" role="slider" aria-valuenow={1} tabIndex={0} />, 'div'],
  ])('%s keeps the arrow keys, Home and End', (_, control, selector) => {
    const target = clicked(control, selector)
    for (const key of ['ArrowRight', 'ArrowLeft', 'ArrowUp', 'Home', 'End']) {
      expect(press(key, {}, target), key).toBe(false)
      expect(opened().cursor).toBe(5)
    }
  })

  test('the keys of a remote step through the run instead of moving the clicked slider', () => {
    const slider = clicked(<input type="range" data-own-keys="" />, 'input')
    expect(press('PageDown', {}, slider)).toBe(true)
    expect(opened().cursor).toBe(6)
    mainView.setState({ presenting: true })
    expect(press('ArrowRight', {}, slider)).toBe(true)
    expect(opened().cursor).toBe(7)
    mainSession.getState().goTo(16)
    expect(press('ArrowRight', {}, slider)).toBe(true)
  })

  test('the keys of a remote do not reach a clicked chart, which would otherwise keep them', () => {
    const chart = clicked(
      <div role="slider" aria-valuenow={1} tabIndex={0} onKeyDown={(event) => event.preventDefault()} />,
      'div',
    )
    press('PageDown', {}, chart)
    expect(opened().cursor).toBe(6)
  })

  test('the arrow keys move a slider on a page without a run', () => {
    const slider = clicked(<input type="range" data-own-keys="" />, 'input')
    mainView.setState({ page: { kind: 'lab', lab: 'quorum', id: 'explore', rest: '' } })
    expect(press('ArrowRight', {}, slider)).toBe(false)
  })

  test('after Tab, the focused control gets its own keys again', () => {
    const slider = clicked(<input type="range" data-own-keys="" />, 'input')
    press('Tab', {}, slider)
    expect(press('PageDown', {}, slider)).toBe(false)
  })
})

describe('with a dialog or a menu open', () => {
  test.each([
    ['a dialog', <dialog key="a" open />],
    ['a popover', <div key="a" role="dialog" data-state="open" />],
    ['a menu', <div key="a" role="menu" />],
  ])('%s blocks the shortcuts', (_, open) => {
    page(open)
    for (const key of ['ArrowRight', ' ', 'p', '/', '?', 'End']) expect(press(key), key).toBe(false)
    expect(opened().cursor).toBe(5)
  })

  test('Ctrl+K closes the palette and does not reach the browser', () => {
    page(<dialog open />)
    useDialogs.getState().show('palette')
    expect(press('k', { ctrlKey: true })).toBe(true)
    expect(useDialogs.getState().open).toBeUndefined()
  })

  test.each([
    ['a dialog', <dialog key="a" />],
    ['a popover', <div key="a" role="dialog" data-state="closed" />],
  ])('%s that is closed does not block the shortcuts', (_, closed) => {
    page(closed)
    expect(press('ArrowRight')).toBe(true)
  })
})

describe('modifiers', () => {
  test.each([{ ctrlKey: true }, { altKey: true }, { metaKey: true }, { shiftKey: true, ctrlKey: true }])(
    'an arrow key with %o is left to the browser',
    (modifier) => {
      page()
      expect(press('ArrowRight', modifier)).toBe(false)
      expect(opened().cursor).toBe(5)
    },
  )

  test('a bracket typed with AltGr works as a shortcut', () => {
    page()
    const event = new KeyboardEvent('keydown', { key: ']', ctrlKey: true, altKey: true, bubbles: true })
    event.getModifierState = (name) => name === 'AltGraph'
    document.body.dispatchEvent(event)
    expect(opened().cursor).toBeGreaterThan(5)
  })
})

describe('with single-key shortcuts disabled', () => {
  beforeEach(() => usePreferences.setState({ letterKeys: false }))

  test.each(['p', 'f', '.', '/', '?', '[', ']'])('%s does nothing', (key) => {
    page()
    expect(press(key)).toBe(false)
    expect(opened().cursor).toBe(5)
    expect(useDialogs.getState().open).toBeUndefined()
    expect(mainView.getState().presenting).toBe(false)
  })

  test.each(['ArrowRight', 'PageDown', 'End', ' '])('%j still works', (key) => {
    page()
    expect(press(key)).toBe(true)
  })

  test('Ctrl+K still works', () => {
    page()
    expect(press('k', { ctrlKey: true })).toBe(true)
  })
})

describe('on a lab page with its own timeline', () => {
  const moves: TimelineNavigationAction[] = []
  const registerKeys = () =>
    registerPageNavigationHandlers({
      forward: () => moves.push('forward'),
      back: () => moves.push('back'),
      toStart: () => moves.push('toStart'),
      toEnd: undefined,
      nextMilestone: () => moves.push('nextMilestone'),
      previousMilestone: () => moves.push('previousMilestone'),
    })

  beforeEach(() => {
    moves.length = 0
    mainView.setState({ page: { kind: 'lab', lab: 'chord', id: 'variants', rest: '' } })
  })

  test('the step keys move the page’s timeline, and the hidden run stays at its step', () => {
    const unregister = registerKeys()
    page()
    for (const key of ['ArrowRight', 'PageUp', 'Home', ']', '[']) expect(press(key)).toBe(true)
    expect(moves).toEqual(['forward', 'back', 'toStart', 'nextMilestone', 'previousMilestone'])
    expect(opened().cursor).toBe(5)
    unregister()
  })

  test('the key of an unavailable move is left to the browser', () => {
    const unregister = registerKeys()
    page()
    expect(press('End')).toBe(false)
    unregister()
  })

  test('the page does not get the keys while the run is shown, or after it unregisters', () => {
    const unregister = registerKeys()
    page()
    mainView.setState({ page: undefined })
    press('ArrowRight')
    expect([moves, opened().cursor]).toEqual([[], 6])
    mainView.setState({ page: { kind: 'lab', lab: 'chord', id: 'variants', rest: '' } })
    unregister()
    expect(press('ArrowRight')).toBe(false)
    expect([moves, opened().cursor]).toEqual([[], 6])
  })
})
