import { describe, expect, test } from 'vitest'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { placeMessages } from '../../../src/scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../src/scene/visibleMessages.ts'
import { applyViewTogglesOfKeyStep, rewindRunToShowMessageInFlight } from '../../../src/store/player/keyStepDisplay.ts'
import { createViewStore } from '../../../src/store/view.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

describe('show', () => {
  test('overrides the layers that it names, and leaves the stored view unchanged', () => {
    const view = createViewStore({ presenting: true, toggles: { keys: true, route: false } })
    const shown = applyViewTogglesOfKeyStep(view.getState(), { pseudocode: true, keys: false, table: true })
    expect(shown.toggles).toEqual({ keys: false, route: false, table: true })
    expect(shown.pane).toBe('Code')
    expect(view.getState()).toMatchObject({ pane: undefined, toggles: { keys: true, route: false } })
  })

  test('pseudocode: false closes the pseudocode, but no other pane', () => {
    const paneAfter = (pane) =>
      applyViewTogglesOfKeyStep(createViewStore({ presenting: true, pane }).getState(), { pseudocode: false }).pane
    expect([paneAfter('Code'), paneAfter('Checks')]).toEqual([undefined, 'Checks'])
  })

  test('a switch that the user changes at the key step takes priority', () => {
    const view = createViewStore({ presenting: true })
    view.getState().setToggle('table', false)
    view.getState().showPane(undefined)
    const shown = applyViewTogglesOfKeyStep(view.getState(), { pseudocode: true, table: true, keys: true })
    expect(shown).toMatchObject({ pane: undefined, toggles: { table: false, keys: true } })
  })
})

describe('in_flight', () => {
  function pauseAtFirstStep(matches) {
    const recording = recorded(getLoadedProtocol('chord'), publicScenario('chord-join-50'))
    const step = recording.steps.find(matches)
    const paused = rewindRunToShowMessageInFlight({
      recording,
      cursor: step.index,
      frame: recording.frame(step.index),
    })
    const messages = visibleMessages(paused.frame)
    return {
      step,
      paused,
      messages,
      featured: messages.filter(({ look }) => look.isFeatured).map(({ record }) => record.id),
    }
  }

  test('a step that delivers a message is drawn before the delivery', () => {
    const { step, paused, featured } = pauseAtFirstStep(({ kind }) => kind === 'message')
    expect(paused.frame.cursor).toBe(step.index - 1)
    expect(featured).toEqual([step.messageId])
  })

  test('any other step is drawn with the messages that it sends', () => {
    const { step, paused, featured } = pauseAtFirstStep(({ kind, sent }) => kind === 'command' && sent.length > 0)
    expect(paused.frame.cursor).toBe(step.index)
    expect(featured).toEqual(step.sent)
  })

  test('the message keeps its label where another message would become a dot', () => {
    const [message] = pauseAtFirstStep(({ kind }) => kind === 'message').messages
    const curve = {
      corners: [
        { x: 0, y: 0 },
        { x: 100, y: 0 },
      ],
    }
    const place = (look) =>
      placeMessages([{ ...message, look, label: 'ping', small: true, candidates: () => [{ curve, rest: 0.5 }] }], {
        obstacles: [{ x: 0, y: -50, width: 100, height: 100 }],
      })[0]
    expect(place(message.look)).toMatchObject({ small: false, rest: 0.5 })
    expect(place({ ...message.look, isFeatured: undefined }).small).toBe(true)
  })
})
