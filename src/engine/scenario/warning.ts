/** A probable mistake in a scenario that is valid and runs. */
export interface ScenarioLintWarning {
  readonly code: 'duplicateField' | 'nameLikeIdentifier' | 'impossibleStart' | 'ignoredField' | 'upgradeFailed'
  /** The field, such as `actions[3].node`. */
  readonly path: string
  readonly text: string
}
