import type { TopologySnapshot } from '@switchmaster/core';
import type { ProxyStats } from '../stats.ts';

interface Metric {
  readonly name: string;
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  readonly value: number;
}

/** Renders the metrics in the Prometheus text format. */
export function renderMetrics(stats: Readonly<ProxyStats>, topology: TopologySnapshot): string {
  const metrics: readonly Metric[] = [
    gauge('clients', 'Connected clients', stats.clients),
    counter('clients_total', 'Accepted clients', stats.accepted),
    counter('refused_total', 'Clients that were closed for a limit or an error', stats.refused),
    counter('cut_total', 'Clients that were closed with a command in flight', stats.cut),
    counter('resumed_total', 'Sessions that continued on another server', stats.resumed),
    counter('commands_total', 'Commands sent to a server', stats.commands),
    gauge('held_bytes', 'Bytes of queued commands and unread replies', stats.heldBytes),
    gauge('master_known', '1 while a verified master is known', topology.master && topology.verified ? 1 : 0),
    gauge('config_epoch', 'Config epoch of the current master', topology.configEpoch ?? 0),
  ];
  return metrics.map(render).join('');
}

function gauge(name: string, help: string, value: number): Metric {
  return { name, type: 'gauge', help, value };
}

function counter(name: string, help: string, value: number): Metric {
  return { name, type: 'counter', help, value };
}

function render({ name, type, help, value }: Metric): string {
  const full = `switchmaster_proxy_${name}`;
  return `# HELP ${full} ${help}\n# TYPE ${full} ${type}\n${full} ${value}\n`;
}
