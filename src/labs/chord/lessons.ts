import texts from 'virtual:lessons/chord'
import type { ChordActionInput } from '../../protocols/chord/config.ts'
import { performActionsAndPlay } from '../../store/session/performAction.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { editChordScenario } from './typedRun.ts'

const play =
  (...actions: ChordActionInput[]) =>
  () =>
    performActionsAndPlay(actions)

export const chordLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'chord-key-mapping': play(
      { do: 'join', node: 63, via: 58 },
      { do: 'stabilize', node: 63 },
      { do: 'stabilize', node: 58 },
    ),
    'chord-lookup-37': play({ do: 'lookup', from: 4, key: 37, routing: 'finger' }),
    'chord-fingers-80': play({ do: 'lookup', from: 80, key: 42 }),
    'chord-join-50-fingers': play({ do: 'join', node: 27, via: 15, stabilize: true }),
    'chord-lookup-54': play({ do: 'lookup', from: 8, key: 54, routing: 'successor' }),
    'chord-lookup-42': play({ do: 'lookup', from: 96, key: 60, routing: 'finger' }),
    'chord-64-nodes': play({ do: 'lookup', from: 15, key: 600, routing: 'finger' }),
    'chord-replicas-15': play({ do: 'crash', node: 20 }, { do: 'get', from: 4, key: 14 }),
    // Restart at step 0. At the end of the run, the lesson's summary would appear and push the "Keys per machine"
    // chart out of the sidebar.
    'chord-virtual-nodes': () =>
      editChordScenario('virtual nodes', (old) => ({ ...old, config: { ...old.config, virtualNodes: 32 } }), 0),
    'chord-broken-two-rings': play({ do: 'maintain', rounds: 1 }),
    // The rounds of the user's first action all start at once, so the later rounds need an action of their own.
    'chord-broken-two-rings-corrected': play({ do: 'maintain', rounds: 1 }, { do: 'maintain', rounds: 2 }),
  }),
  fallback: {
    suggestion: {
      question: 'Can you break a ring that has successor lists with a single crash?',
      answer:
        'Yes. In the paper’s version, a node adopts a new successor without checking that it is alive, so the moment of the crash matters.',
      label: 'Start the challenge',
      path: '/chord/chord-challenge-no-ring',
    },
    next: { title: 'Finger tables', path: '/chord/chord-fingers-80' },
  },
}
