import { Module } from '@nestjs/common';
import { SwitchmasterHealthModule } from '@switchmaster/nestjs/terminus';
import { HealthController } from './health.controller.ts';

@Module({ imports: [SwitchmasterHealthModule], controllers: [HealthController] })
export class HealthModule {}
