# A table whose capacity follows its load, as people write it for AWS; only the provider's settings are for Tepui.
variable "endpoint" {}
variable "table" {}
variable "max_capacity" { default = 100 }

provider "aws" {
  region                      = "us-east-1"
  access_key                  = "test"
  secret_key                  = "known-to-every-test"
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_region_validation      = true

  endpoints {
    appautoscaling = var.endpoint
    dynamodb       = var.endpoint
    sts            = var.endpoint
  }
}

resource "aws_dynamodb_table" "orders" {
  name           = var.table
  billing_mode   = "PROVISIONED"
  read_capacity  = 5
  write_capacity = 5
  hash_key       = "id"

  attribute {
    name = "id"
    type = "S"
  }

  lifecycle {
    ignore_changes = [read_capacity, write_capacity]
  }
}

resource "aws_appautoscaling_target" "writes" {
  service_namespace  = "dynamodb"
  resource_id        = "table/${aws_dynamodb_table.orders.name}"
  scalable_dimension = "dynamodb:table:WriteCapacityUnits"
  min_capacity       = 5
  max_capacity       = var.max_capacity

  tags = {
    team = "shop"
  }
}

resource "aws_appautoscaling_policy" "writes" {
  name               = "writes"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = aws_appautoscaling_target.writes.service_namespace
  resource_id        = aws_appautoscaling_target.writes.resource_id
  scalable_dimension = aws_appautoscaling_target.writes.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value = 70

    predefined_metric_specification {
      predefined_metric_type = "DynamoDBWriteCapacityUtilization"
    }
  }
}

resource "aws_appautoscaling_scheduled_action" "morning" {
  name               = "morning"
  service_namespace  = aws_appautoscaling_target.writes.service_namespace
  resource_id        = aws_appautoscaling_target.writes.resource_id
  scalable_dimension = aws_appautoscaling_target.writes.scalable_dimension
  schedule           = "cron(0 6 * * ? *)"
  timezone           = "Europe/Berlin"

  scalable_target_action {
    min_capacity = 20
    max_capacity = var.max_capacity
  }
}
