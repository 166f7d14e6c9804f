import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { dhtCommands } from '../dht/commands.ts'
import { lanes } from '../dht/lanes.ts'
import type { LabViews } from '../lab.ts'
import { ChordParameters } from './ChordParameters.tsx'
import { ChordStage } from './ChordStage.tsx'
import { glossary } from './glossary.ts'
import { hiddenProperties } from './hiddenProperties.ts'
import { chordLessons } from './lessons.ts'
import { ChordChecks } from './panes/ChordChecks.tsx'
import { ChordCode } from './panes/ChordCode.tsx'
import { ChordInspector } from './panes/ChordInspector.tsx'
import { standingsOf } from './picture/ground.ts'
import { RingSettings } from './RingSettings.tsx'
import { chordSigns } from './signs.tsx'
import { successorListRemedy } from './successorListRemedy.ts'

/** The components and hooks that the Chord lab provides to the run page. */
export const chordViews: LabViews = {
  Stage: ChordStage,
  Parameters: ChordParameters,
  QuickSettings: RingSettings,
  lessons: chordLessons,
  remedy: successorListRemedy,
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Code', label: 'Code', Content: ChordCode, kind: 'code' },
    { id: 'State', label: 'State', Content: ChordInspector, kind: 'state' },
    { id: 'Checks', label: 'Invariants', Content: ChordChecks, kind: 'state', showsInPresenterMode: true },
  ],
  glossary,
  tryIt: { examples: { disable: 'chord-join-50' } },
  legend: chordSigns,
  commands: dhtCommands('chord', 'Run stabilization on all nodes'),
  lanes,
  hiddenProperties,
  laneState(frame: Frame<unknown>, address: Address) {
    if (frame.status(address) === undefined) return 'absent'
    const standing = standingsOf(frame, [address as DhtId]).get(address as DhtId)
    return standing === undefined || standing === 'left' ? 'absent' : standing
  },
}
