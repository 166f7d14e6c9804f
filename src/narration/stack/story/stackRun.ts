import type { Fact } from '../../../engine/kernel/fact.ts'
import type { CombinedSystemsAction, CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import type { FinishedRun, StoryValue } from '../../story/labStory.ts'

export type FinishedStackRun = FinishedRun<unknown, CombinedSystemsConfig, Fact, CombinedSystemsAction>
export type StackValue = StoryValue<FinishedStackRun>
