import type { Address } from '../../engine/kernel/role.ts'
import type { ChordAction, ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { chordGlossaryTerms } from '../../scene/glossary/chord.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { dhtGlossaryTerms } from '../../scene/glossary/dht.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import { createDhtPaletteCommands } from '../dht/commands.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { chordBeliefs } from './beliefs/nodeBeliefs.ts'
import { chordBuilderRules } from './builder/rules.ts'
import { ChordStage } from './components/ChordStage.tsx'
import { chordLegend } from './legend.tsx'
import { chordLessons } from './lessons.ts'
import { inapplicableChordInvariantNames } from './model/hiddenProperties.ts'
import { getRingNodeStatus } from './model/ringSnapshot.ts'
import { listChordToggles } from './model/ringToggles.ts'
import { ChordCodePane } from './panes/ChordCodePane.tsx'
import { ChordInspector } from './panes/ChordInspector.tsx'
import { ChordParameterControls } from './settings/ChordParameterControls.tsx'
import { suggestRerunWithSuccessorLists } from './successorListRemedy.ts'
import type { ChordFrame } from './typedRun.ts'

const chordGlossary: Glossary = { ...commonGlossaryTerms, ...dhtGlossaryTerms, ...chordGlossaryTerms }

/** The components and hooks that the Chord lab provides to the run page. */
export const chordViews = defineLabViews<ChordState, ChordConfig, ChordAction>({
  Stage: ChordStage,
  listToggles: ({ config }) => listChordToggles(config),
  Parameters: ChordParameterControls,
  lessons: chordLessons,
  remedy: suggestRerunWithSuccessorLists,
  loadQuestions: () => import('./questions.ts'),
  beliefs: chordBeliefs,
  builder: chordBuilderRules,
  panes: [createCodePane(ChordCodePane), createSidebarPane('State', ChordInspector), createInvariantsPane()],
  glossary: chordGlossary,
  tryIt: { examples: { disable: 'chord-join-50' } },
  legend: chordLegend,
  commands: createDhtPaletteCommands('chord', 'Run stabilization on all nodes'),
  hiddenProperties: inapplicableChordInvariantNames,
  nodeStatusOf(frame: ChordFrame, address: Address) {
    if (frame.status(address) === undefined) return 'absent'
    const status = getRingNodeStatus(frame, address as DhtId)
    return status === 'left' ? 'absent' : status
  },
})
