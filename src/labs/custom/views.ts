import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { exampleProtocolGlossaryTerms } from '../../scene/glossary/exampleProtocols.ts'
import { logicalClockGlossaryTerms } from '../../scene/glossary/logicalClocks.ts'
import type { LabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { CustomProtocolNetworkFields } from './components/CustomProtocolNetworkFields.tsx'
import { CustomProtocolStage } from './components/CustomProtocolStage.tsx'
import { TextWithValueChips } from './components/TextWithValueChips.tsx'
import { useEditorShowsCodeNotYetRun } from './editor/editorVisibility.ts'
import { EDIT_PROTOCOL_COMMAND, PROTOCOL_EDITOR_COMPONENTS } from './editor/protocolEditorViews.tsx'
import { customProtocolLegend } from './legend.tsx'
import { customProtocolLessons } from './lessons.ts'
import { CustomProtocolCodePane } from './panes/CustomProtocolCodePane.tsx'
import { CustomProtocolInvariantsPane } from './panes/CustomProtocolInvariantsPane.tsx'
import { CustomProtocolStatePane } from './panes/CustomProtocolStatePane.tsx'

/** The views of a protocol that is written in JavaScript. They know nothing about any particular protocol. */
export const customProtocolViews: LabViews = {
  Stage: CustomProtocolStage,
  SentenceText: TextWithValueChips,
  editor: PROTOCOL_EDITOR_COMPONENTS,
  refusedCode: {
    path: 'config.source',
    prepare: async (refused) =>
      (await import('./editor/openProtocolFile.ts')).prepareFallbackForInvalidProtocol(refused),
  },
  commands: [EDIT_PROTOCOL_COMMAND],
  Parameters: CustomProtocolNetworkFields,
  panes: [
    createCodePane(CustomProtocolCodePane),
    createSidebarPane('State', CustomProtocolStatePane),
    createInvariantsPane(CustomProtocolInvariantsPane),
  ],
  lessons: customProtocolLessons,
  // A user's invariant returns only true or false, so the notice about a violation cannot give a reason.
  describeViolation: () => undefined,
  useHidesVerdicts: useEditorShowsCodeNotYetRun,
  glossary: { ...commonGlossaryTerms, ...exampleProtocolGlossaryTerms, ...logicalClockGlossaryTerms },
  legend: customProtocolLegend,
}
