import type { CustomAction, CustomConfig, CustomNodeState } from '../../protocols/custom/state.ts'
import { useTypedLabRun } from '../../ui/hooks/useTypedLabRun.ts'

export const useCustomProtocolRun = () => useTypedLabRun<CustomNodeState, CustomConfig, CustomAction>('custom')
