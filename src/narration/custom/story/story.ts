import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import { nodeInSentence } from '../../sentence.ts'
import type { LabStory } from '../../story/labStory.ts'
import { chooseCustomKeySteps } from './keySteps.ts'
import { measureCustomOutcome } from './outcome.ts'
import type { FinishedCustomRun } from './runHistory.ts'

export const customProtocolStory: LabStory<FinishedCustomRun> = {
  keySteps: chooseCustomKeySteps,
  outcome: measureCustomOutcome,
  nameNode: (node) => [nodeInSentence(node)],
  suggest({ end, scenario }) {
    const node = end.addresses.find((address) => end.status(address) === 'crashed')
    if (end.networkPartition !== undefined) {
      const question = 'Does the protocol catch up on its own when the partition heals?'
      return { question, measure: 'result', label: 'Heal the network', actions: [{ do: 'heal' }] }
    }
    if (node !== undefined) {
      const question = `How does the run end if ${node} restarts with only its durable fields?`
      return { question, measure: 'result', label: `Recover ${node}`, actions: [{ do: 'recover', node }] }
    }
    const [command] = loadProtocolModule(scenario.config.source).commands
    // A run that was stopped offers Continue instead.
    if (command?.nodes[0] === undefined || end.inFlight.length + end.timers.length > 0) return undefined
    const { name, nodes } = command
    const question = `How does the run end if ${nodes[0]} runs the command “${name}” now?`
    return { question, measure: 'result', label: 'Run the command', actions: [{ do: 'command', node: nodes[0], name }] }
  },
}
