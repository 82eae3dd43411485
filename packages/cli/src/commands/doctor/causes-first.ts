import { headlineOf } from '../../diagnosis/headline.ts';
import type { Diagnosis } from '../../diagnosis/run-rules.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/**
 * Puts the findings that explain an outage first, as problems. The advice to lower `min-replicas-to-write` follows all
 * other problems, because it is the last resort.
 */
export function withCausesFirst(findings: readonly Diagnosis[], snapshot: Snapshot): Diagnosis[] {
  const { causes = [] } = headlineOf(snapshot);
  const explaining = causes.flatMap((cause) =>
    findings.filter(({ rule, what }) => rule === cause.rule && what === cause.what),
  );
  const others = findings.filter((one) => !explaining.includes(one));
  const problems = others.filter(({ severity }) => severity === 'problem');
  return [
    ...explaining.map((one): Diagnosis => ({ ...one, severity: 'problem' })),
    ...problems.filter(({ lacksReplicas }) => lacksReplicas !== true),
    ...problems.filter(({ lacksReplicas }) => lacksReplicas === true),
    ...others.filter(({ severity }) => severity !== 'problem'),
  ];
}
