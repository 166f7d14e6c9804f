import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { exampleProtocolGlossaryTerms } from '../../scene/glossary/exampleProtocols.ts'
import { logicalClockGlossaryTerms } from '../../scene/glossary/logicalClocks.ts'
import { defaultTimelineLaneProvider } from '../../scene/timeline/defaultLanes.ts'
import type { LabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { CustomProtocolNetworkFields } from './components/CustomProtocolNetworkFields.tsx'
import { CustomStage } from './components/CustomStage.tsx'
import { useEditorShowsCodeNotYetRun } from './editor/editorVisibility.ts'
import { EDIT_PROTOCOL_COMMAND, PROTOCOL_EDITOR_VIEWS } from './editor/protocolEditorViews.tsx'
import { customLegend } from './legend.tsx'
import { customLessons } from './lessons.ts'
import { CustomCodePane } from './panes/CustomCodePane.tsx'
import { CustomInvariantsPane } from './panes/CustomInvariantsPane.tsx'
import { CustomStatePane } from './panes/CustomStatePane.tsx'

/** The views of a protocol that is written in JavaScript. They know nothing about any particular protocol. */
export const customViews: LabViews = {
  Stage: CustomStage,
  editor: PROTOCOL_EDITOR_VIEWS,
  refusedCode: {
    path: 'config.source',
    prepare: async (refused) => (await import('./editor/openProtocolFile.ts')).prepareDraftOfInvalidProtocol(refused),
  },
  commands: [EDIT_PROTOCOL_COMMAND],
  Parameters: CustomProtocolNetworkFields,
  panes: [
    createCodePane(CustomCodePane),
    createSidebarPane('State', CustomStatePane),
    createInvariantsPane(CustomInvariantsPane),
  ],
  lessons: customLessons,
  // A user's invariant returns only true or false, so the notice about a violation cannot give a reason.
  describeViolation: () => undefined,
  useHidesVerdicts: useEditorShowsCodeNotYetRun,
  glossary: { ...commonGlossaryTerms, ...exampleProtocolGlossaryTerms, ...logicalClockGlossaryTerms },
  legend: customLegend,
  ...defaultTimelineLaneProvider,
  // A node that takes no part in the run keeps its lane, so that the lanes match the cards.
  lanes: (recording) => recording.addressesAt(0),
}
