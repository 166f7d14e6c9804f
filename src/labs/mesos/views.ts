import { leadingMasterState } from '../../protocols/mesos/leader.ts'
import type { MesosAction, MesosConfig } from '../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../protocols/mesos/scenario/specs.ts'
import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { mesosBeliefs } from './beliefs/masterBeliefs.ts'
import { mesosBuilderRules } from './builder/rules.ts'
import { mesosGlossary } from './glossary.ts'
import { mesosLegend } from './legend.tsx'
import { mesosLessons } from './lessons.ts'
import { MesosStage } from './MesosStage.tsx'
import { FrameworkSharesPane } from './panes/FrameworkSharesPane.tsx'
import { MesosCodePane } from './panes/MesosCodePane.tsx'
import { MesosInspector } from './panes/MesosInspector.tsx'
import { PlacementGoalPane } from './panes/PlacementGoalPane.tsx'
import { hasUserControlledFramework } from './parameters/frameworkSettings.ts'
import { MesosParameterControls } from './parameters/MesosParameterControls.tsx'
import { listMesosToggles } from './toggles.ts'

/** The components and settings of the Mesos lab's page. */
export const mesosViews = defineLabViews<MesosNodeState, MesosConfig, MesosAction>({
  Stage: MesosStage,
  listToggles: ({ config }) => listMesosToggles(toAgentSpecs(config.agents).length, config.frameworks),
  Parameters: MesosParameterControls,
  lessons: mesosLessons,

  loadQuestions: () => import('./questions.ts'),
  beliefs: mesosBeliefs,
  builder: mesosBuilderRules,
  panes: [
    createCodePane(MesosCodePane),
    createSidebarPane('Answer', PlacementGoalPane, {
      label: 'Goal',
      opensByDefault: 'besideFigure',
      // Show this pane only if the user answers offers and the scenario has no `goal`. A scenario with a `goal` is a
      // challenge, which shows that goal instead.
      appliesTo: (scenario) => scenario.goal === undefined && hasUserControlledFramework(scenario),
    }),
    createSidebarPane('Shares', FrameworkSharesPane),
    createSidebarPane('State', MesosInspector),
    createInvariantsPane(),
  ],
  glossary: mesosGlossary,
  tryIt: { crashLabel: 'Crash' },
  legend: mesosLegend,
  nodeStatusOf(frame, address) {
    const status = frame.status(address)
    if (status === undefined || status === 'stopped') return 'absent'
    if (status === 'crashed') return 'down'
    const { agents, frameworks, masters } = leadingMasterState(frame)
    if (masters.includes(String(address))) return 'member'
    const isKnown = (agents[address] ?? frameworks[address])?.state === 'active'
    return isKnown ? 'member' : 'joining'
  },
})
